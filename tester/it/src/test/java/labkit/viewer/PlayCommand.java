package labkit.viewer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.runner.ChildProcess;

/** A running {@code ./lab play} command, and the URL of its playground. */
record PlayCommand(Process process, URI address) implements AutoCloseable {

  private static final Pattern ADDRESS = Pattern.compile("http://\\S+");

  /** Starts the command with these variables and lab, and waits until it prints its URL. */
  static PlayCommand start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "lab", "play"));
    command.addAll(List.of(arguments));
    Process process = ChildProcess.of(command).redirectErrorStream(true).start();
    BufferedReader output = process.inputReader(UTF_8);
    Matcher address = ADDRESS.matcher("");
    while (!address.find()) {
      String line = output.readLine();
      if (line == null) {
        throw new IOException("the command exited without printing a URL: " + command);
      }
      address.reset(line);
    }
    return new PlayCommand(process, URI.create(address.group()));
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
  }
}
