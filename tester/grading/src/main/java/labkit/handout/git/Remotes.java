package labkit.handout.git;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import labkit.UsageException;
import labkit.command.ShellWord;
import org.apache.commons.lang3.StringUtils;

/**
 * What a clone's remotes have right now. They are asked, because remote-tracking branches may be
 * old, or describe another URL.
 *
 * <p>Git cannot say which remote the students read, so a commit counts as public only once every
 * remote has it.
 */
public final class Remotes {

  private static final String BRANCHES = "refs/heads/";
  private static final int QUIET_SECONDS = 5;

  private final Git git;
  private final List<Remote> remotes;

  /** One place that a push can go to, with the commit of each of its refs. */
  private record Remote(String name, Map<String, String> refs) {}

  /** Receives a file or a commit message. The place says where it is, for a message. */
  @FunctionalInterface
  public interface Inspector {
    void inspect(String place, byte[] contents);
  }

  private Remotes(Git git, List<Remote> remotes) {
    this.git = git;
    this.remotes = remotes;
  }

  /** A remote that cannot be reached is assumed to have nothing. */
  public static Remotes ask(Git git, Consumer<String> note) throws IOException {
    List<Remote> remotes = new ArrayList<>();
    for (String name : git.lines("remote")) {
      for (String url : git.lines("remote", "get-url", "--push", "--all", "--", name)) {
        CompletableFuture<Void> reminder =
            CompletableFuture.runAsync(
                () -> System.err.println("Waiting for %s to say what it has...".formatted(name)),
                CompletableFuture.delayedExecutor(QUIET_SECONDS, TimeUnit.SECONDS));
        Optional<String> listing = git.tryText("ls-remote", "--", url);
        reminder.cancel(/* mayInterruptIfRunning= */ false);
        if (listing.isEmpty()) {
          note.accept("cannot reach %s, so this clone may be behind it".formatted(name));
        }
        Map<String, String> refs = new HashMap<>();
        for (String line : listing.orElse("").lines().toList()) {
          refs.put(StringUtils.substringAfter(line, "\t"), StringUtils.substringBefore(line, "\t"));
        }
        remotes.add(new Remote(name, refs));
      }
    }
    return new Remotes(git, remotes);
  }

  /** Throws if a colleague has pushed a commit that this clone lacks. */
  public void requireNothingNewer() throws IOException {
    String branch = git.text("branch", "--show-current");
    String upstream = git.tryText("config", "branch." + branch + ".remote").orElse("origin");
    String upstreamBranch =
        git.tryText("config", "branch." + branch + ".merge").orElse(BRANCHES + branch);
    for (Remote remote : remotes) {
      if (!remote.name.equals(upstream) && !remote.name.equals("origin")) {
        continue; // a backup may well have other commits
      }
      // A clone of an empty repository has guessed the name of its branch.
      Optional<String> followed =
          Stream.of(upstreamBranch, "HEAD").filter(remote.refs::containsKey).findFirst();
      for (Map.Entry<String, String> ref : remote.refs.entrySet()) {
        boolean isFollowed =
            followed.map(ref.getKey()::equals).orElse(ref.getKey().startsWith(BRANCHES));
        if (isFollowed && !git.isInHistory(ref.getValue())) {
          throw new UsageException(
              "REPO: %s has commits that this clone lacks; get them with git -C %s pull %1$s %s"
                  .formatted(
                      remote.name,
                      ShellWord.quote(git.folder().toString()),
                      ShellWord.quote(ref.getKey().replace(BRANCHES, ""))));
        }
      }
    }
  }

  /**
   * Shows the inspector everything that a push of any branch or tag could send to any remote. That
   * includes files that a later commit has deleted.
   */
  public void inspectUnpushed(Inspector inspector) throws IOException {
    Map<String, String> names = new LinkedHashMap<>();
    for (Set<String> known : knownCommits()) {
      List<String> command =
          new ArrayList<>(
              List.of("rev-list", "--objects", "--ignore-missing", "--branches", "--tags", "HEAD"));
      known.forEach(commit -> command.add("^" + commit));
      for (String line : git.lines(command.toArray(String[]::new))) {
        String id = StringUtils.substringBefore(line, " ");
        String name = StringUtils.substringAfter(line, " ");
        names.putIfAbsent(id, name.isEmpty() ? "the message of %.9s".formatted(id) : name);
      }
    }
    git.readObjects(
        names.keySet(), (id, contents) -> inspector.inspect(names.getOrDefault(id, id), contents));
  }

  private List<Set<String>> knownCommits() {
    return remotes.isEmpty()
        ? List.of(Set.of())
        : remotes.stream().<Set<String>>map(it -> new TreeSet<>(it.refs.values())).toList();
  }
}
