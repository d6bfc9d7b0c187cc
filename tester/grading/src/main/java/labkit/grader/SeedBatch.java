package labkit.grader;

import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;

/** A test's seeds, numbered from 1, on the student's or the kit's Raft. Threads may share it. */
record SeedBatch(PlannedTest test, RaftImplementation raft) {}
