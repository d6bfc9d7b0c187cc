package labkit.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A bubblewrap sandbox, with no network, no other processes, and only the files that the process
 * needs. The sandbox ends when its process or this JVM does.
 *
 * <p>Root is exempt from the limit on the number of processes. So if this JVM runs as root, the
 * process runs as a {@link SandboxUser} instead of in a user namespace. Files that this user cannot
 * read are copied for it.
 */
final class BubblewrapSandbox extends Sandbox {

  static final Path BWRAP = Path.of("/usr/bin/bwrap");

  private static final int MAX_KILL_ATTEMPTS = 100;
  private static final Pattern OPTION = Pattern.compile("(?m)^\\s+(--[a-z0-9-]+)");

  private final Path bwrap;

  /** The options that this bubblewrap knows: 0.4 lacks --perms, and 0.6 lacks --size. */
  private final Set<String> supportedOptions;

  private BubblewrapSandbox(Path bwrap, Set<String> supportedOptions, Optional<SandboxUser> user)
      throws IOException {
    super(Isolation.BOX, newHome(), user);
    this.bwrap = bwrap;
    this.supportedOptions = supportedOptions;
  }

  static BubblewrapSandbox open(Path bwrap) throws IOException {
    if (!Files.isExecutable(bwrap)) {
      throw new MachineException(Isolation.BOX, bwrap + " is not installed", DEFAULT_ADVICE);
    }
    Process process =
        new ProcessBuilder(bwrap.toString(), "--help").redirectErrorStream(true).start();
    process.getOutputStream().close();
    String help = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new BubblewrapSandbox(
        bwrap,
        OPTION.matcher(help).results().map(found -> found.group(1)).collect(Collectors.toSet()),
        SandboxUser.isRoot() ? Optional.of(SandboxUser.acquire(Isolation.BOX)) : Optional.empty());
  }

  @Override
  public List<String> wrapCommand(
      List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits)
      throws IOException {
    Mounts mounts = new Mounts(supportedOptions, limits, this::copyIfUnreadable);
    mounts.addSystem();
    writable.forEach(mounts::addWritable);
    mounts.addReadOnly(readOnly);
    List<String> wrapped = new ArrayList<>(List.of("/usr/bin/setsid", "/usr/bin/env", "-i"));
    wrapped.addAll(SandboxUser.ENVIRONMENT);
    wrapped.add(bwrap.toString());
    wrapped.addAll(List.of("--unshare-ipc", "--unshare-pid", "--unshare-net", "--unshare-uts"));
    wrapped.addAll(List.of("--unshare-cgroup-try", "--die-with-parent"));
    if (user.isEmpty()) {
      wrapped.add("--unshare-user");
    }
    wrapped.addAll(mounts.arguments());
    wrapped.addAll(List.of("--chdir", KIT_ROOT.toString(), "--"));
    user.ifPresent(sandboxUser -> {
      wrapped.addAll(mounts.chmodCommandPrefix());
      wrapped.addAll(sandboxUser.commandPrefix());
    });
    wrapped.addAll(InheritedLimits.CURRENT.commandPrefix(limits, user));
    wrapped.addAll(command);
    return List.copyOf(wrapped);
  }

  /** Returns the path itself if the sandbox's user can read it, and otherwise a readable copy. */
  private Path copyIfUnreadable(Path path) throws IOException {
    if (user.isEmpty() || ReadableFiles.isReadable(path)) {
      return path;
    }
    Path copy = home.resolve("given").resolve(path.getRoot().relativize(path));
    ReadableFiles.copy(path, copy);
    return copy;
  }

  /**
   * Kills the whole process group that setsid created. Killing only bwrap would race with its
   * child, which takes a moment to request {@code --die-with-parent} and would otherwise survive.
   * The child must therefore stay in the group, so we don't pass {@code --new-session}; setsid has
   * already detached the terminal.
   *
   * <p>Once the namespace's first process dies, the kernel kills the rest.
   */
  @Override
  void kill(ProcessHandle process) throws IOException, InterruptedException {
    String group = "-" + process.pid();
    // Retry, because the group doesn't exist until setsid has run.
    for (int i = 0; i < MAX_KILL_ATTEMPTS && process.isAlive(); i++) {
      new ProcessBuilder("/bin/sh", "-c", "kill -KILL \"$0\"", group)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
    }
    super.kill(process);
  }

  // ---- Advice

  private static final String DEFAULT_ADVICE =
      "run build/box as root, try ISOLATION=uid as root, or grade on a machine that allows bubblewrap";

  /** How to fix a sandbox that failed to start. Recognizes Ubuntu's AppArmor restrictions. */
  @Override
  String advice(String error) {
    if (error.contains("setting up uid map") || error.contains("Failed RTM_NEWADDR")) {
      return "on Ubuntu, AppArmor blocks bubblewrap for ordinary users: run 'sudo build/box' to load the profile"
          + " bwrap-userns-restrict from the package apparmor-profiles";
    }
    if (error.startsWith("setpriv:")) {
      return "on Ubuntu, the AppArmor profile bwrap-userns-restrict blocks the sandbox for root only: grade as"
          + " another user, or try ISOLATION=uid";
    }
    return DEFAULT_ADVICE;
  }
}
