# How exercises earn points, on their pages and in grading: see "Scoring" in the guide's assignments.md.
# A stage's points are shared among its tests with these weights, so a solved kata earns all its public points.
default: { core: 1, edge: 0 }
