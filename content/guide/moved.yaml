# Where the former anchors of each page lead. Add a line when you reword or move a released heading.

autograders:
  github-classroom: autograders#a-students-github-repository

# Authors

a-course-of-your-own:
  what-is-in-the-folder: course-reference#what-is-in-the-folder
  the-home-page: course-reference#the-home-page
  the-lists-of-lessons-and-exercises: course-reference#the-lists-of-lessons-and-exercises
  commands: commands#running-a-command
  in-a-repository-of-its-own: a-course-of-your-own#create-the-course
  in-a-separate-repository: a-course-of-your-own#create-the-course

writing-lessons:
  the-plan-coursejson: course-reference#planned-lessons
  code-that-runs-runnable: writing-lessons#runnable-code-runnable
  sql: lesson-reference#sql
  cells: lesson-reference#cells
  goals: lesson-reference#goals-in-sql
  diagrams-diagram: lesson-reference#diagrams-diagram
  figures-figure: figures-and-widgets#widgets
  designs-that-run-lab: lesson-reference#simulated-designs-lab
  simulated-designs-lab: lesson-reference#simulated-designs-lab
  formulas-formula: lesson-reference#formulas-formula
  terms-term: lesson-reference#terms-term
  remarks-sidenote: lesson-reference#side-notes-sidenote
  side-notes-sidenote: lesson-reference#side-notes-sidenote
  the-way-on-katalink: writing-lessons#the-text
  links-to-katas-katalink: writing-lessons#the-text
  renaming-a-lesson: course-reference#renaming-a-lesson

figures-and-widgets:
  widgets-in-which-the-reader-picks-each-step: figure-reference#widgets-in-which-the-reader-picks-each-step
  messages-and-motion: figure-reference#messages-and-motion
  the-scene: figure-reference#the-scene
  the-figure: figure-reference#the-figure
  a-cluster: figure-reference#a-cluster
  in-a-lesson: figure-reference#in-a-lesson
  deprecated-names: figure-reference#deprecated-names

your-first-kata:
  begin-with-one-that-works: your-first-kata#create-the-kata

suites-that-catch-wrong-solutions:
  headlines: kata-reference#headlines
  hints-for-a-failed-test: kata-reference#hints-for-a-failed-test
  common-gaps: kata-reference#common-gaps
  rules: kata-reference#rules
  what-check-verifies: kata-reference#what-check-verifies
  versions: kata-reference#versions
  drafts: kata-reference#drafts
  a-katas-folder: kata-reference#a-katas-folder
  a-kata-that-goes-on-from-another: kata-reference#a-kata-that-continues-another
  a-kata-that-continues-another: kata-reference#a-kata-that-continues-another
  a-kata-that-is-a-server: kata-reference#server-katas
  server-katas: kata-reference#server-katas
  runnable-katas: kata-reference#runnable-katas

the-kit:
  randomness: kit-api#random
  a-clock: kit-api#virtualclock
  stale-bytes: kit-api#staletears
  operations-that-fail: kit-api#diskfault
  lookalike-names: kit-api#lookalikes
  time-that-passes: kit-api#virtualtime
  virtual-time: kit-api#virtualtime
  rules-over-histories: the-kit#checks
  traces-and-figures-made-of-them: kit-api#traces-and-timelines
  traces-and-timelines: kit-api#traces-and-timelines
  one-node-alone-and-a-world-to-meddle-with: the-kit#testing-one-node-step-by-step
  what-it-costs-and-what-it-cannot-do: the-kit#cost-and-limits

python:
  declarations: kata-files#python
  how-values-convert: python-reference#how-values-convert
  json-data: python-reference#json-data
  servers: python-reference#servers
  tests-that-concern-only-javascript: python-reference#tests-that-concern-only-javascript
  failures: python-reference#failures
  stepping-and-copying: python-reference#stepping-and-copying
  texts: python-reference#texts
  the-editor: python-reference#the-editor
  what-kata-check-proves: python-reference#what-kata-check-proves
  limits: python-reference#limits

challenges:
  commands: challenge-reference#what-check-verifies
  smaller-deployments: challenge-reference#smaller-deployments
  tricks-and-neighbours: challenge-reference#tricks-and-neighbours
  grading: challenge-reference#grading

challenges-with-handlers:
  grading: challenge-reference#grading-handlers
  what-handlers-can-do: handlers-reference#what-handlers-can-do
  stores: handlers-reference#stores
  globals: handlers-reference#globals
  what-a-call-costs: handlers-reference#what-a-call-costs

searching-for-faults:
  the-faults: search-reference#the-faults
  awkward-data: search-reference#awkward-data
  story-patterns: search-reference#story-patterns
  limits: search-reference#limits

reviews-and-incidents:
  the-dashboard: challenge-reference#the-dashboard
  answers-and-grades: challenge-reference#answers-and-grades
