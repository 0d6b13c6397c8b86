#!/usr/bin/env bash
# The leader of an etcd cluster freezes, the others elect a new one, and the old one steps down when it wakes up.
# The winner and the times vary. Some runs need more than one term.
library=$(cd "$(dirname "$0")/lib" && pwd)
source "$library/common.sh"
source "$library/etcd.sh"

start_cluster
names="s/$(id_of n1)/n1/g; s/$(id_of n2)/n2/g; s/$(id_of n3)/n3/g"

clear_logs() {
  : >n1.log
  : >n2.log
  : >n3.log
}

# The logs have only milliseconds. Within one, the steps of an election are sorted by these numbers.
number_steps='s/.*candidate/1 &/; s/.*follower/2 &/; s/.*MsgVote/3 &/; s/.*leader/4 &/'

# Prints the votes and the changes of role in order of time, with names for IDs and without the positions in the log.
raft_log() {
  cat n1.log n2.log n3.log |
    grep -E 'became|cast MsgVote' |
    sed -E 's/.*"ts":"[^T]*T([0-9:.]{12}).*"msg":"([^"]*)".*/\1 \2/' |
    sed -E "$names; s/ \[logterm[^]]*\]//g" |
    sed "$number_steps" |
    sort -s -k 2,2 -k 1,1 |
    cut -d ' ' -f 2-
}

clear_logs
show 'kill -STOP $n1; date +%T.%3N'
await 'grep "became leader" n2.log n3.log'
show 'raft_log'
expect 'became candidate.*cast MsgVote.*n[23] became leader'
new_term=$(grep 'became leader' output.txt | grep -oE '[0-9]+$')

clear_logs
show 'kill -CONT $n1'
await "grep 'became follower at term $new_term' n1.log"
show 'raft_log'
expect "n1 became follower at term $new_term"
