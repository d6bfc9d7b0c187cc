package labkit.viewer;

import java.util.List;
import labkit.events.Event;
import labkit.script.Action;
import labkit.timeline.SyntheticRun;

/** Synthetic runs for the cluster view. */
final class ScriptedRuns {

  private ScriptedRuns() {}

  static PageData passed(SyntheticRun run) {
    return PageBuilder.build(run.timeline(), SyntheticRun.PASSED);
  }

  /**
   * S0 commits one entry and accepts a second. Its last three lines share a timestamp.
   *
   * @param text appears as the question, a caption and a command
   */
  static SyntheticRun story(String text) {
    SyntheticRun run = new SyntheticRun().start(3);
    run.recording()
        .log()
        .details()
        .setScript(
            """
            # %1$s?

            # S0 leads.
            elect S0
            submit S0 first

            # %1$s
            submit S0 unsent
            partition S0 | S1 S2
            crash S2

            # It is lost.
            """
                .formatted(text));
    run.add(new Event.ScriptLine(4, "elect S0", null)).requestVote(0, 1, 1, 0).vote(1, 1).arrive();
    run.add(new Event.StateObserved(0, 1, true))
        .add(new Event.ScriptLine(5, "submit S0 first", new Action.Submit(0, "first")));
    for (int follower = 1; follower <= 2; follower++) {
      run.send(0, follower, "Raft.appendEntries", append(0, "'" + text + "'"));
      run.accept(follower, 1).arrive();
    }
    run.add(new Event.Applied(0, 1, text));
    for (Event event :
        List.of(
            new Event.ScriptLine(8, "submit S0 unsent", new Action.Submit(0, "unsent")),
            new Event.Accepted(0, 2, 1),
            new Event.ScriptLine(9, "partition S0 | S1 S2", null),
            new Event.PartitionChanged(List.of(List.of(0), List.of(1, 2))),
            new Event.ScriptLine(10, "crash S2", null),
            new Event.Crashed(2))) {
      run.at(1).add(event);
    }
    return run;
  }

  /** An AppendEntries of term 1 with one entry, whose command is JSON in single quotes. */
  static String append(int prevLogIndex, String command) {
    return "{'term':1,'prevLogIndex':%d,'prevLogTerm':1,'entries':[{'term':1,'command':%s}],'leaderCommit':0}"
        .formatted(prevLogIndex, command);
  }

  /** Two servers whose logs of 300 entries agree up to index 120, and one with a snapshot. */
  static SyntheticRun divergedLogs() {
    SyntheticRun run = new SyntheticRun().start(3);
    for (int before = 0; before < 300; before += 60) {
      run.appendEntries(0, 1, 1, before, 60, 0).accept(1, 1);
    }
    run.send(
        0, 2, "Raft.installSnapshot", "{'term':1,'lastIncludedIndex':100,'lastIncludedTerm':1}");
    run.answer(2, "{'term':1}").add(new Event.SnapshotApplied(2, 100));
    run.appendEntries(0, 2, 1, 100, 20, 0).accept(2, 1).appendEntries(2, 1, 2, 120, 30, 0);
    run.accept(1, 2).add(new Event.Applied(0, 121, "a")).add(new Event.Applied(1, 121, "b"));
    return run.add(new Event.Conflict(121, 0, 1)).at(5).fail("different commands");
  }

  /** The RPCs and their fields have names that the kit does not know. */
  static SyntheticRun customNames() {
    SyntheticRun run = new SyntheticRun().start(3);
    run.send(0, 1, "Raft.sync", "{'era':1,'after':0,'items':[{'era':1},{'era':1},{'era':1}]}");
    return run.answer(1, "{'fine':true}").add(new Event.Applied(0, 1, "x"));
  }
}
