package labkit.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.runner.ChildProcess;

/** The command {@code ./lab play}, and the address of its page. */
record PlayCommand(Process process, URI address) implements AutoCloseable {

  private static final Pattern ADDRESS = Pattern.compile("http://\\S+");

  /**
   * Types it.
   *
   * @param words the variables and the lab
   */
  static PlayCommand start(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "lab", "play"));
    command.addAll(List.of(words));
    Process process = ChildProcess.of(command).redirectErrorStream(true).start();
    BufferedReader said = process.inputReader(UTF_8);
    Matcher address = ADDRESS.matcher("");
    while (!address.find()) {
      String line = said.readLine();
      if (line == null) {
        throw new IOException("the command has ended: " + command);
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
