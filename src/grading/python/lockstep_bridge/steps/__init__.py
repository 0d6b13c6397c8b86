"""Records the steps of the learner's code for `../../trace-steps.ts`. Only a recording run turns it on."""
