package labkit.labs.rsm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.cluster.raft.ExplorationActions;
import labkit.cluster.raft.NetworkActions;
import labkit.cluster.raft.RunsScripts;
import labkit.cluster.raft.ScriptPlay;
import labkit.cluster.raft.ServerActions;
import labkit.script.Action.ChangeMaxRaftState;
import labkit.script.Action.ExpectApplied;
import labkit.script.Action.ExpectAppliedAnywhere;
import labkit.script.Action.ExpectNotApplied;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.ExpectReturned;
import labkit.script.Action.ExpectSubmit;
import labkit.script.Action.Kill;
import labkit.script.Action.MaxRaftState;
import labkit.script.Action.OfBackgroundCalls;
import labkit.script.Action.OfExploration;
import labkit.script.Action.OfRsm;
import labkit.script.Action.OfServers;
import labkit.script.Action.Pause;
import labkit.script.Action.Submit;
import labkit.script.Action.Submitted;
import rsm.RsmPeer;
import rsm.SubmitResult.Done;

/** Translates the lines of a script into actions on a {@link LedgerCluster}. */
@RunsScripts({
  OfServers.class,
  OfRsm.class,
  OfExploration.class,
  OfBackgroundCalls.class,
  ExpectAppliedAnywhere.class,
  ExpectReturned.class,
  Kill.class,
  ChangeMaxRaftState.class
})
public abstract class RsmScriptPlayer {

  private static final Optional<String> DONE = Optional.empty();

  /** An operation that the script has submitted, and its number in the ledger. */
  private record Named(int server, String command, int number) {}

  private final List<Named> submitted = new ArrayList<>();

  /** Runs the script that the user named, or else the current test's script. */
  protected final void play(RsmPeer.Factory rsm) throws InterruptedException {
    ScriptPlay play = ScriptPlay.current();
    LedgerCluster ledgers =
        new LedgerCluster(rsm, play.script().servers(), play.maxRaftState(), play.script().name());
    NetworkActions network = new NetworkActions(ledgers.cluster());
    ServerActions servers = new ServerActions(ledgers, network);
    if (play.script().has(ExpectRecovery.class)) {
      ledgers.checkRefusals();
    }
    if (!play.script().has(Pause.class)) {
      ledgers.noteLateLosses();
    }
    play.run(
        network,
        new ExplorationActions(
                play.script(),
                network,
                servers,
                Set.of("rsm"),
                action ->
                    switch (action) {
                      case ExpectReturned(int server) -> ledgers.describePendingCall(server);
                      case Kill(int server) -> {
                        ledgers.kill(server);
                        yield DONE;
                      }
                      case ChangeMaxRaftState(int bytes) -> {
                        ledgers.changeMaxRaftState(bytes);
                        yield DONE;
                      }
                      case ExpectRecovery() -> {
                        ledgers.restartKilled();
                        ledgers.checkAllReturn();
                        ledgers.checkForLostResults();
                        yield DONE;
                      }
                      case OfRsm ofRsm -> perform(ledgers, ofRsm);
                      case OfServers ofServers -> servers.perform(ofServers);
                      default -> throw new IllegalArgumentException(action.toString());
                    })
            .withBackgroundCalls(ledgers::submitUnlessBusy));
    ledgers.end();
  }

  private Optional<String> perform(LedgerCluster ledgers, OfRsm action) {
    return switch (action) {
      case MaxRaftState _ -> DONE;
      case Submit(int server, String command) -> {
        if (!ledgers.servers().isRunning(server)) {
          yield Optional.of("S%d is not running".formatted(server));
        }
        submitted.add(new Named(server, command, ledgers.submit(server)));
        yield DONE;
      }
      case ExpectSubmit(int server, String command, Submitted what) ->
          expect(ledgers, server, command, what);
      case ExpectApplied(int server, String command, int index) -> {
        List<String> applied = applied(ledgers, server);
        yield index <= applied.size() && applied.get(index - 1).equals(command)
            ? DONE
            : Optional.of(words(server, applied));
      }
      case ExpectNotApplied(int server, String command) -> {
        List<String> applied = applied(ledgers, server);
        yield applied.contains(command) ? Optional.of(words(server, applied)) : DONE;
      }
    };
  }

  private Optional<String> expect(
      LedgerCluster ledgers, int server, String command, Submitted expected) {
    Optional<Named> operation =
        submitted.stream()
            .filter(named -> named.server == server && named.command.equals(command))
            .findFirst();
    if (operation.isEmpty()) {
      return Optional.of("that operation was never submitted to S%d".formatted(server));
    }
    Submitted found =
        ledgers
            .answerOf(operation.get().number)
            .map(answer -> answer instanceof Done ? Submitted.ANSWERED : Submitted.REFUSED)
            .orElse(Submitted.WAITS);
    return found == expected ? DONE : Optional.of("S%d %s".formatted(server, words(found)));
  }

  private static String words(Submitted found) {
    return switch (found) {
      case ANSWERED -> "has returned a result";
      case REFUSED -> "has returned WrongLeader";
      case WAITS -> "has not returned from submit()";
    };
  }

  private List<String> applied(LedgerCluster ledgers, int server) {
    return ledgers.executedBy(server).stream()
        .map(number ->
            submitted.stream()
                .filter(named -> named.number == number)
                .findFirst()
                .map(Named::command)
                .orElse("another operation"))
        .toList();
  }

  private static String words(int server, List<String> commands) {
    String all =
        IntStream.rangeClosed(1, commands.size())
            .mapToObj(index -> commands.get(index - 1) + " at " + index)
            .collect(Collectors.joining(", "));
    return "S%d has applied %s".formatted(server, all.isEmpty() ? "nothing" : all);
  }
}
