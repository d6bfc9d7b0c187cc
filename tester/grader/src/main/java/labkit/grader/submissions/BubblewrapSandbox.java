package labkit.grader.submissions;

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
import labkit.grader.marks.Isolation;

/**
 * A sandbox made by bubblewrap: it has only the files that the process needs, no network and no
 * other processes. It ends with its process or with this JVM.
 *
 * <p>If this JVM runs as root, there is no user namespace, and the process runs as an otherwise
 * unused user. So the limit on processes holds, which it would not for root. Files that this user
 * may not read are copied for it.
 */
final class BubblewrapSandbox extends Sandbox {

  static final Path BWRAP = Path.of("/usr/bin/bwrap");

  private static final int MOST_TRIES = 100;
  private static final Pattern OPTION = Pattern.compile("(?m)^\\s+(--[a-z0-9-]+)");

  private final Path program;

  /** The options of this version: 0.4 has no {@code --perms}, and 0.6 no {@code --size}. */
  private final Set<String> options;

  private BubblewrapSandbox(Path program, Set<String> options, Optional<SandboxUser> user)
      throws IOException {
    super(Isolation.BOX, newHome(), user);
    this.program = program;
    this.options = options;
  }

  static BubblewrapSandbox open(Path program) throws MachineException, IOException {
    if (!Files.isExecutable(program)) {
      throw new MachineException(Isolation.BOX, program + " is not installed", INSTALL);
    }
    Process process =
        new ProcessBuilder(program.toString(), "--help").redirectErrorStream(true).start();
    process.getOutputStream().close();
    String help = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new BubblewrapSandbox(
        program,
        OPTION.matcher(help).results().map(found -> found.group(1)).collect(Collectors.toSet()),
        SandboxUser.isRoot() ? Optional.of(SandboxUser.take(Isolation.BOX)) : Optional.empty());
  }

  @Override
  public List<String> command(
      List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits)
      throws IOException {
    Mounts mounts = new Mounts(options, limits, this::readable);
    mounts.addSystem();
    writable.forEach(mounts::addWritable);
    mounts.addReadOnly(readOnly);
    List<String> all = new ArrayList<>(List.of("/usr/bin/setsid", "/usr/bin/env", "-i"));
    SandboxUser.ENVIRONMENT.forEach((name, value) -> all.add(name + "=" + value));
    all.add(program.toString());
    all.addAll(List.of("--unshare-ipc", "--unshare-pid", "--unshare-net", "--unshare-uts"));
    all.addAll(List.of("--unshare-cgroup-try", "--die-with-parent"));
    if (user.isEmpty()) {
      all.add("--unshare-user");
    }
    all.addAll(mounts.words());
    all.addAll(List.of("--chdir", KIT.toString(), "--"));
    user.ifPresent(other -> {
      all.addAll(mounts.prefix());
      all.addAll(other.prefix());
    });
    all.addAll(limits.prefix());
    all.addAll(command);
    return List.copyOf(all);
  }

  /** The path itself, or a copy that the user of the sandbox can read. */
  private Path readable(Path path) throws IOException {
    if (user.isEmpty() || ReadableFiles.isReadable(path)) {
      return path;
    }
    Path copy = home.resolve("given").resolve(path.getRoot().relativize(path));
    ReadableFiles.copy(path, copy);
    return copy;
  }

  /**
   * Kills the process together with its group, which setsid has made for it. The child that bwrap
   * starts takes some moments until it asks to end with bwrap: if bwrap alone were killed before
   * that, the child would live on. So it must stay in the group, without bwrap's option for a new
   * session, which would add nothing: the one that setsid has made has no terminal either.
   *
   * <p>When the first process of the namespace ends, the system ends all others.
   */
  @Override
  void kill(ProcessHandle process) throws IOException, InterruptedException {
    String group = "-" + process.pid();
    for (int i = 0; i < MOST_TRIES && process.isAlive(); i++) { // no such group until setsid runs
      new ProcessBuilder("/bin/sh", "-c", "kill -KILL \"$0\"", group)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
    }
    super.kill(process);
  }

  // ---- Advice

  private static final String INSTALL =
      "run build/box as root, try ISOLATION=uid as root, or grade on a machine that allows bubblewrap";

  /** AppArmor, which Ubuntu uses to restrict bubblewrap, has two typical errors. */
  @Override
  String advice(String why) {
    if (why.contains("setting up uid map") || why.contains("Failed RTM_NEWADDR")) {
      return "on Ubuntu, AppArmor blocks bubblewrap for ordinary users: run 'sudo build/box' to load the profile"
          + " bwrap-userns-restrict from the package apparmor-profiles";
    }
    if (why.startsWith("setpriv:")) {
      return "on Ubuntu, the AppArmor profile bwrap-userns-restrict blocks the sandbox for root only: grade as"
          + " another user, or try ISOLATION=uid";
    }
    return INSTALL;
  }
}
