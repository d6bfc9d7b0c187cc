package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.StackFrame;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.StepEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequestManager;
import com.sun.jdi.request.StepRequest;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.Debugger;
import labkit.MoreOf;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attaches a real debugger, and follows the manual: break in the kit's method, then step out. */
@Tag("long")
class DebuggerStopTest {

  private static final Pattern CHANGE =
      Pattern.compile(
          "S(?<server>\\d) +change (?<number>\\d+): Raft.commitIndex: (?<old>\\d+) -> (?<new>\\d+)\n"
              + " +at \\w+\\(Raft.java:(?<line>\\d+)\\) < appendEntries\\(Raft.java:(?<caller>\\d+)\\),"
              + " handling appendEntries #(?<rpc>\\d+)");

  /** What the debugger saw in the solution's frame, and what the command printed afterward. */
  private record Session(String method, int line, String me, String commitIndex, String printed) {}

  @Test
  void stopsRightAfterTheChosenChangeOrBeforeItsRpc() throws Exception {
    Session session = debug("FIELD=S2.commitIndex STOP=2 raft1 -run TestBasicAgree3B");
    MatchResult listed =
        CHANGE
            .matcher(session.printed)
            .results()
            .filter(change -> change.group("number").equals("2"))
            .findFirst()
            .orElseThrow(() -> new AssertionError(session.printed));
    assertThat(session.me).isEqualTo("2");
    assertThat(session.commitIndex).isEqualTo(listed.group("new"));
    assertThat(session.line).hasToString(listed.group("line"));

    assertStopsInTheHandlerOf(listed, "raft1 -run TestBasicAgree3B");
  }

  @Test
  @MoreOf("stopsRightAfterTheChosenChangeOrBeforeItsRpc")
  void stopsInTheHandlerThatMadeAFaultyChange(@TempDir Path solution) throws Exception {
    SolutionSources.writeMutant("commit-on-refusal", solution);
    String test = "SOLUTION=" + solution + " raft1 -run TestRejoin3B";
    String printed = ShellCommand.run("./lab SIM=1 SEED=1 FIELD=S0.commitIndex " + test).text();
    MatchResult faulty = CHANGE.matcher(printed).results().toList().getLast();
    List<String> source = Files.readAllLines(solution.resolve("raft/Raft.java"));
    assertThat(source.get(Integer.parseInt(faulty.group("caller")) - 1))
        .contains("Math.min(args.leaderCommit(), log.lastIndex())");

    assertStopsInTheHandlerOf(faulty, test);
  }

  private static void assertStopsInTheHandlerOf(MatchResult change, String test) throws Exception {
    Session session = debug("STOP=rpc" + change.group("rpc") + " " + test);
    assertThat(session.method).isEqualTo("appendEntries");
    assertThat(session.me).isEqualTo(change.group("server"));
    assertThat(session.commitIndex).isEqualTo(change.group("old"));
  }

  private static Session debug(String arguments) throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    String command = "exec ./lab AOT= SIM=1 SEED=1 DEBUG=%d %s".formatted(port, arguments);
    Process lab = ChildProcess.of(List.of("sh", "-c", command)).redirectErrorStream(true).start();
    try (BufferedReader output = lab.inputReader()) {
      assertThat(output.lines().anyMatch(line -> line.contains("Listening for transport")))
          .isTrue();
      VirtualMachine worker = attach(port);
      StackFrame frame = stepOutOfStop(worker);
      String method = frame.location().method().name();
      int line = frame.location().lineNumber();
      String me = fieldOf(frame.thisObject(), "me");
      String commitIndex = fieldOf(frame.thisObject(), "commitIndex");
      worker.dispose();
      return new Session(
          method, line, me, commitIndex, output.lines().collect(Collectors.joining("\n")));
    } finally {
      lab.descendants().forEach(ProcessHandle::destroyForcibly);
      lab.destroyForcibly();
    }
  }

  private static VirtualMachine attach(int port) throws Exception {
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(it -> it.name().equals("com.sun.jdi.SocketAttach"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    Objects.requireNonNull(arguments.get("hostname")).setValue("localhost");
    Objects.requireNonNull(arguments.get("port")).setValue(Integer.toString(port));
    return connector.attach(arguments);
  }

  private static StackFrame stepOutOfStop(VirtualMachine worker) throws Exception {
    EventRequestManager requests = worker.eventRequestManager();
    ClassPrepareRequest loading = requests.createClassPrepareRequest();
    loading.addClassFilter(Debugger.class.getName());
    loading.enable();
    ClassPrepareEvent loaded = await(worker, ClassPrepareEvent.class);
    requests
        .createBreakpointRequest(loaded.referenceType().methodsByName("stop").getFirst().location())
        .enable();
    worker.resume();
    ThreadReference thread = await(worker, BreakpointEvent.class).thread();
    requests.createStepRequest(thread, StepRequest.STEP_LINE, StepRequest.STEP_OUT).enable();
    worker.resume();
    return await(worker, StepEvent.class).thread().frame(0);
  }

  private static <T extends Event> T await(VirtualMachine worker, Class<T> type)
      throws InterruptedException {
    while (true) {
      EventSet events = worker.eventQueue().remove();
      for (Event event : events) {
        if (type.isInstance(event)) {
          return type.cast(event);
        }
      }
      events.resume();
    }
  }

  private static String fieldOf(ObjectReference object, String name) {
    return object.getValue(object.referenceType().fieldByName(name)).toString();
  }
}
