package labkit.sandbox;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.files.CacheFolder;
import labkit.workers.ControlGroups;

/**
 * The resource limits that the grader has inherited, which its sandboxes cannot exceed. A limit
 * that could fail a correct solution stops grading, and any other only slows it down. The script
 * build/grade has already checked those that the grader itself needs.
 *
 * @param table in the format of {@code /proc/self/limits}; empty on other systems
 * @param groupProcesses the limit of the grader's control groups
 * @param kernel the version of Linux
 */
public record InheritedLimits(String table, long groupProcesses, String kernel) {

  public static final InheritedLimits CURRENT =
      new InheritedLimits(
          CacheFolder.read(Path.of("/proc/self/limits")).orElse(""),
          ControlGroups.CURRENT.maxProcesses(),
          System.getProperty("os.version"));

  /** A worker that reaches its CPU limit is replaced, so the limit need only cover one run. */
  private static final int MIN_CPU_SECONDS = 120;

  // What one of the grader's threads needs. The audits need the most, with a JVM for each server.
  private static final int PROCESSES_PER_RUN = 512;
  private static final int FILES_PER_RUN = 64;

  /** Each thread has up to three sandboxes, and under root each has a {@link SandboxUser}. */
  private static final int MAX_PARALLEL_RUNS = SandboxUser.UID_COUNT / 3;

  private static final Pattern KERNEL_VERSION = Pattern.compile("(\\d+)\\.(\\d+)");

  private enum Resource {
    CPU("cpu time"),
    FILE_SIZE("file size"),
    DATA("data size"),
    ADDRESS_SPACE("address space"),
    PROCESSES("processes"),
    FILES("open files");

    private final String row;

    Resource(String row) {
      this.row = row;
    }
  }

  private long limitOn(Resource resource) {
    Matcher row = Pattern.compile("(?m)^Max " + resource.row + " +(\\d{1,18}) ").matcher(table);
    return row.find() ? Long.parseLong(row.group(1)) : Long.MAX_VALUE;
  }

  /** Throws a {@link MachineException} if a correct solution could fail for lack of room. */
  public void requireRoomFor(ProcessLimits wanted) {
    require("-t", limitOn(Resource.CPU), Math.min(wanted.cpuSeconds(), MIN_CPU_SECONDS), "s");
    require("-f", limitOn(Resource.FILE_SIZE) >> 20, wanted.maxFileMb(), "MB");
    require("-v", limitOn(Resource.ADDRESS_SPACE) >> 20, wanted.addressSpaceMb(), "MB");
    require("-d", limitOn(Resource.DATA) >> 20, wanted.addressSpaceMb(), "MB");
  }

  private static void require(String option, long limit, long needed, String unit) {
    if (limit < needed) {
      throw new MachineException(
          "ulimit %s allows a process %d %s, but running a submission needs %d %s; raise that limit, or grade on another machine"
              .formatted(option, limit, unit, needed, unit));
    }
  }

  /** The likely reason why a process was killed, given the CPU time that it had last reported. */
  public String explainKill(Duration cpuTime) {
    long limit = limitOn(Resource.CPU);
    return cpuTime.toSeconds() > limit / 2
        ? "perhaps because ulimit -t allows it only %d s".formatted(limit)
        : "perhaps for lack of memory";
  }

  /** How many runs fit within the limits on processes and open files. */
  public int maxParallelRuns() {
    long runs =
        Math.min(maxProcesses() / PROCESSES_PER_RUN, limitOn(Resource.FILES) / FILES_PER_RUN);
    return Math.clamp(runs, 1, MAX_PARALLEL_RUNS);
  }

  private long maxProcesses() {
    return Math.min(limitOn(Resource.PROCESSES), groupProcesses);
  }

  /** Why correct servers that start many threads could fail an audit here, if they could. */
  public Optional<String> findThreadShortage() {
    int needed = ProcessLimits.forServerOrClerk().maxProcesses();
    String source = groupProcesses == maxProcesses() ? "the control group's pids.max" : "ulimit -u";
    return maxProcesses() >= needed
        ? Optional.empty()
        : Optional.of(
            "%s allows only %d threads, and the servers may need %d"
                .formatted(source, maxProcesses(), needed));
  }

  /**
   * A command prefix that applies the wanted limits, or the inherited ones where those are lower.
   *
   * @param user empty if the process runs in a user namespace, under the grader's account
   */
  List<String> commandPrefix(ProcessLimits wanted, Optional<SandboxUser> user) {
    requireRoomFor(wanted);
    List<String> prefix = new ArrayList<>(List.of("/usr/bin/prlimit", "--core=0"));
    if (user.isPresent() || countsProcessesPerNamespace()) {
      prefix.add("--nproc=" + Math.min(wanted.maxProcesses(), limitOn(Resource.PROCESSES)));
    }
    prefix.add("--as=" + (wanted.addressSpaceMb() << 20));
    prefix.add("--fsize=" + ((long) wanted.maxFileMb() << 20));
    prefix.add("--cpu=" + Math.min(wanted.cpuSeconds(), limitOn(Resource.CPU)));
    prefix.add("--");
    return prefix;
  }

  /** Before Linux 5.14, a sandbox's limit would count all of the account's other threads too. */
  private boolean countsProcessesPerNamespace() {
    Matcher version = KERNEL_VERSION.matcher(kernel);
    if (!version.lookingAt()) {
      return false;
    }
    int major = Integer.parseInt(version.group(1));
    return major > 5 || (major == 5 && Integer.parseInt(version.group(2)) >= 14);
  }
}
