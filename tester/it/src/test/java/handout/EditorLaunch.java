package handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDeathEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.tools.ToolProvider;
import labkit.runner.ChildProcess;
import org.apache.commons.lang3.StringUtils;

/**
 * Runs tests as an editor's debug arrow does: JUnit's launcher, in a JVM with a debugger attached.
 *
 * @param classPath as the editor has worked it out
 */
record EditorLaunch(HandoutCopy handout, List<String> options, List<String> classPath) {

  /** Stands in for the editors' own runners, which also end with {@code System.exit}. */
  private static final String RUNNER =
      """
      import org.junit.platform.engine.*;
      import org.junit.platform.engine.discovery.DiscoverySelectors;
      import org.junit.platform.launcher.*;
      import org.junit.platform.launcher.core.*;

      public class EditorsRunner implements TestExecutionListener {
        public static void main(String[] tests) {
          for (String test : tests) {
            var request = LauncherDiscoveryRequestBuilder.request();
            request.selectors(DiscoverySelectors.selectMethod(test));
            LauncherFactory.create().execute(request.build(), new EditorsRunner());
          }
          System.exit(0);
        }

        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
          if (test.isTest()) System.out.println(test.getDisplayName() + " " + result.getStatus());
        }
      }
      """;

  /**
   * What the JVM printed.
   *
   * @param stoppedIn the method at the top of the stack when the breakpoint was hit; else empty
   */
  record Session(List<String> lines, String stoppedIn) {}

  /** Stops once at the start of {@code Rsm.submit}, for this long. Tests are Class#method. */
  Session debug(Duration hold, String... tests) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-agentlib:jdwp=transport=dt_socket,server=y,address=127.0.0.1:0");
    command.addAll(options);
    command.addAll(List.of("-cp", withRunner(), "EditorsRunner"));
    command.addAll(List.of(tests));
    Process process =
        ChildProcess.of(command)
            .directory(handout.folder().toFile())
            .redirectErrorStream(true)
            .start();
    try {
      BufferedReader output = process.inputReader(UTF_8);
      VirtualMachine jvm = attach(StringUtils.substringAfterLast(output.readLine(), " "));
      var lines =
          CompletableFuture.supplyAsync(() -> output.lines().toList(), Thread::startVirtualThread);
      String stoppedIn = stopInSubmit(jvm, hold);
      return new Session(lines.get(), stoppedIn);
    } finally {
      process.destroyForcibly();
    }
  }

  private String withRunner() throws IOException {
    Path folder =
        Files.createDirectories(handout.folder().resolve("target/runner")).toAbsolutePath();
    Path source = Files.writeString(folder.resolve("EditorsRunner.java"), RUNNER);
    String entries = String.join(File.pathSeparator, classPath);
    ToolProvider.getSystemJavaCompiler().run(null, null, null, "-cp", entries, source.toString());
    Path jar = folder.resolve("runner.jar");
    java.util.spi.ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(
            System.out,
            System.err,
            "cf",
            jar.toString(),
            "-C",
            folder.toString(),
            "EditorsRunner.class");
    return entries + File.pathSeparator + jar;
  }

  private static VirtualMachine attach(String port)
      throws IOException, IllegalConnectorArgumentsException {
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(it -> it.name().endsWith("SocketAttach"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    requireNonNull(arguments.get("hostname")).setValue("127.0.0.1");
    requireNonNull(arguments.get("port")).setValue(port);
    return connector.attach(arguments);
  }

  private static String stopInSubmit(VirtualMachine jvm, Duration hold) throws Exception {
    ClassPrepareRequest loading = jvm.eventRequestManager().createClassPrepareRequest();
    loading.addClassFilter("rsm.Rsm");
    loading.enable();
    String stoppedIn = "";
    while (true) {
      EventSet events = jvm.eventQueue().remove();
      for (Event event : events) {
        switch (event) {
          case ClassPrepareEvent loaded -> {
            var firstLine =
                loaded
                    .referenceType()
                    .methodsByName("submit")
                    .getFirst()
                    .allLineLocations()
                    .getFirst();
            jvm.eventRequestManager().createBreakpointRequest(firstLine).enable();
          }
          case BreakpointEvent hit -> {
            stoppedIn = hit.thread().frame(0).location().method().name();
            Thread.sleep(hold);
            hit.request().disable();
          }
          case VMDeathEvent _ -> {
            return stoppedIn;
          }
          default -> {}
        }
      }
      events.resume();
    }
  }
}
