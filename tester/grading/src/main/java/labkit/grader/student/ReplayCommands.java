package labkit.grader.student;

import labkit.command.HandoutGrader.Request;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.verdict.FailedScenario;
import org.apache.commons.lang3.Strings;

/**
 * Builds every replay command of {@code make grade}, so that each has the same settings as its run.
 */
record ReplayCommands(HandoutCourse course, Request request) {

  String forRun(RunKey key) {
    return withSettings(
        key.raft(), course.testList().replayCommand("", key.test(), key.seedNumber()));
  }

  String forNote(RunKey key, RunNote note) {
    return withSettings(
        key.raft(), course.testList().replayCommand("", key.test(), key.seedNumber(), note));
  }

  String forRaceDetection(RunKey key) {
    return withSettings(
        key.raft(), course.testList().replayCommand("RACE=1 ", key.test(), key.seedNumber()));
  }

  String forScenario(RunKey key, FailedScenario scenario) {
    return withSettings(key.raft(), scenario.replay());
  }

  String forAudit(String test, RaftImplementation raft) {
    String lab = course.testList().lab(test).name();
    return withSettings(
        raft, "make PROCESS=all RUN=\"-run '^%s$'\" %s".formatted(TestList.methodName(test), lab));
  }

  /** How every command for this Raft begins. */
  String program(RaftImplementation raft) {
    return withSettings(raft, "").strip();
  }

  /** Adds the solution and its Raft to a plain {@code make} command. */
  private String withSettings(RaftImplementation raft, String command) {
    return request.program()
        + " "
        + request.variables()
        + (raft == RaftImplementation.GIVEN
            ? "RAFT=" + request.project().givenJar("raft") + " "
            : "")
        + Strings.CS.removeStart(command, "make ");
  }
}
