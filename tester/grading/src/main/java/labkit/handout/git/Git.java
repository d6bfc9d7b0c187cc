package labkit.handout.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import labkit.UsageException;
import labkit.events.OneLine;
import org.apache.commons.io.function.IOBiConsumer;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.function.Failable;

/** Runs git in a folder, with some extra environment variables. */
public record Git(Path folder, Map<String, String> environment) {

  /** A hook exports these, and they would point git at another repository. */
  private static final List<String> INHERITED_LOCATIONS =
      List.of(
          "GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY");

  /** Git exited with an error. The message has its reason. */
  public static final class FailedException extends UsageException {

    FailedException(String reason) {
      super("REPO: git failed: " + OneLine.of(reason));
    }
  }

  public Git(Path folder) {
    this(folder, Map.of());
  }

  public List<String> lines(String... arguments) throws IOException {
    return text(arguments).lines().filter(line -> !line.isEmpty()).toList();
  }

  /** The output of a command that was given {@code -z}. */
  public List<String> fields(String... arguments) throws IOException {
    return List.of(StringUtils.split(new String(run(List.of(arguments)), UTF_8), '\0'));
  }

  public String text(String... arguments) throws IOException {
    return new String(run(List.of(arguments)), UTF_8).stripTrailing();
  }

  /** Empty if git fails, which is how many of its commands answer "no". */
  public Optional<String> tryText(String... arguments) throws IOException {
    try {
      return Optional.of(text(arguments));
    } catch (FailedException _) {
      return Optional.empty();
    }
  }

  public boolean hasCommits() throws IOException {
    return tryText("rev-parse", "--verify", "HEAD").isPresent();
  }

  /** Whether the current commit is this one or a descendant of it. */
  boolean isInHistory(String commit) throws IOException {
    return tryText("merge-base", "--is-ancestor", "--end-of-options", commit, "HEAD").isPresent();
  }

  /** Runs a command whose last arguments are these files. Does nothing if there are none. */
  public List<String> runOn(Collection<String> files, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--");
    all.addAll(files);
    return files.isEmpty() ? List.of() : lines(all.toArray(String[]::new));
  }

  /** Returns the output, or throws a {@link FailedException}. */
  public byte[] run(List<String> arguments) throws IOException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    run(arguments, "", in -> in.transferTo(output));
    return output.toByteArray();
  }

  /** Passes each object's ID and contents to the reader, so that only one is in memory at once. */
  void readObjects(Collection<String> ids, IOBiConsumer<String, byte[]> reader) throws IOException {
    run(
        List.of("cat-file", "--batch=%(objectsize)"),
        ids.stream().map(id -> id + "\n").collect(Collectors.joining()),
        in -> {
          for (String id : ids) {
            String size = readLine(in);
            if (!StringUtils.isNumeric(size)) {
              throw new FailedException("cannot read the object " + id);
            }
            reader.accept(id, in.readNBytes(Integer.parseInt(size)));
            readLine(in);
          }
        });
  }

  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
      line.append((char) c);
    }
    return line.toString();
  }

  private void run(List<String> arguments, String input, IOConsumer<InputStream> reader)
      throws IOException {
    Process process = start(arguments);
    FutureTask<String> errors = new FutureTask<>(process.errorReader(UTF_8)::readAllAsString);
    Thread.ofVirtual().name("git-errors").start(errors);
    Thread.ofVirtual().name("git-input").start(() -> send(input, process));
    try {
      reader.accept(process.getInputStream());
      if (process.waitFor() != 0) {
        throw new FailedException(
            Failable.get(errors::get).lines().findFirst().orElse("no reason given"));
      }
    } catch (InterruptedException _) {
      throw new InterruptedIOException();
    } finally {
      process.destroy();
    }
  }

  private static void send(String input, Process process) {
    try (OutputStream out = process.getOutputStream()) {
      out.write(input.getBytes(UTF_8));
    } catch (IOException _) {
      // Git has exited, and its status says why.
    }
  }

  private Process start(List<String> arguments) {
    // Settings that would change what is staged, what is searched, or how the output reads.
    List<String> command = new ArrayList<>(List.of("git", "--no-replace-objects"));
    for (String setting : List.of("core.safecrlf", "core.quotePath", "log.showSignature")) {
      command.addAll(List.of("-c", setting + "=false"));
    }
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(folder.toAbsolutePath().toFile());
    INHERITED_LOCATIONS.forEach(builder.environment()::remove);
    builder.environment().putAll(environment);
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UsageException("REPO: cannot run git: " + e.getMessage());
    }
  }
}
