# Where the former anchors of each page lead. Add a line when you reword or move a released heading.

autograders:
  github-classroom: autograders#a-students-github-repository

# Authors
