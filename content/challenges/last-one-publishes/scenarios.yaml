every-fault:
  title: Every fault at every call
  about: In the test cases, the encoders report in either order, one reports repeatedly, and one is a week late.
  explore: { pauseMs: 500 }
  why: Of two reports that overlap, at least one must see the other. A report can also be repeated after any of its steps.
