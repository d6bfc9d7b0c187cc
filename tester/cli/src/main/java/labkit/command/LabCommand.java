package labkit.command;

import static labkit.runner.Variable.DEBUG;
import static labkit.runner.Variable.FAULTS;
import static labkit.runner.Variable.FIELD;
import static labkit.runner.Variable.HISTORY;
import static labkit.runner.Variable.ONLY;
import static labkit.runner.Variable.PROCESS;
import static labkit.runner.Variable.RACE;
import static labkit.runner.Variable.SEED;
import static labkit.runner.Variable.SEEDS;
import static labkit.runner.Variable.SOME_SEEDS;
import static labkit.runner.Variable.STOP;
import static labkit.runner.Variable.WATCH;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.KitVersion;
import labkit.Lab;
import labkit.LabList;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.runner.Variable;
import labkit.simulator.rewriting.RewrittenClassCache;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;
import labkit.workers.Jvm;

/**
 * Runs a lab's tests, or another command: {@code [VARIABLES] TARGET [FLAGS]}, as described in
 * docs/students/command-line.md.
 *
 * <p>Exits with the test run's status, with 1 if the solution does not compile or is rejected, and
 * with 2 for a usage or I/O error.
 */
public final class LabCommand {

  private static final int EXIT_USAGE = 2;

  /**
   * {@code why ARGS} replays a failure, and searches thoroughly for the fewest injected faults and
   * delays that still cause it.
   */
  private static final String WHY = "why";

  /** Starts the playground, for the given lab or a default one. */
  private static final String PLAY = "play";

  /** {@code explore LAB...} runs every combination of each lab's choices. */
  static final String EXPLORE = "explore";

  private static final String CLASS_PATH = "class-path";

  /** The Makefile calls this to validate the targets that follow, without running them. */
  private static final String CHECK_TARGETS = "check-targets";

  /** Every target besides the labs. Any other word is refused, or else belongs to the Makefile. */
  private static final List<String> COMMANDS =
      List.of(
          "all",
          "test",
          WHY,
          PLAY,
          EXPLORE,
          "help",
          ServeCommand.NAME,
          TimelineServer.NAME,
          "check",
          "check-submission",
          "clean",
          CLASS_PATH,
          CHECK_TARGETS,
          "record-caches",
          "train");

  private final ProjectLayout project;
  private final UserShell shell;
  private final CommandLineArgs args;
  private final Variables variables;
  private final List<Lab> labs;
  private final LabChooser chooser;

  private LabCommand(ProjectLayout project, Map<String, String> environment, String... arguments)
      throws IOException {
    this.project = project;
    requireProject(project);
    new BackgroundRecording(project).installIfDone();
    shell = UserShell.of(environment);
    CommandLineArgs parsed = CommandLineArgs.parse(List.of(arguments));
    String userFolder = environment.get(PathResolver.USER_FOLDER_VARIABLE);
    args = userFolder == null ? parsed : new PathResolver(Path.of(userFolder)).resolve(parsed);
    variables = Variables.of(args.variables(), environment);
    labs = Lab.all(project);
    chooser = new LabChooser(labs, variables);
  }

  public static void main(String[] arguments) throws InterruptedException {
    // WSL 2 relays only IPv4 sockets to Windows, so the playground must use IPv4. The JDK reads
    // this property once, when the first file or socket channel is opened, so set it first.
    System.setProperty("java.net.preferIPv4Stack", "true");
    // Only for formatting, so that javac's messages stay in the user's language.
    Locale.setDefault(Locale.Category.FORMAT, Locale.US);
    String folder = Path.of("").toAbsolutePath() + File.separator;
    if (folder.contains("!" + File.separator)) { // in a jar's URL, "!/" ends the jar's path
      System.err.println(
          "Java cannot run the kit below a folder whose name ends in '!'; rename or move "
              + folder);
      System.exit(EXIT_USAGE);
    }
    if (List.of(arguments).contains("--version") || List.of(arguments).contains("-version")) {
      System.out.println("Raft lab kit " + KitVersion.number() + ", Java " + Runtime.version());
      return;
    }
    Runtime.getRuntime().halt(execute(ProjectLayout.CURRENT, arguments));
  }

  private static int execute(ProjectLayout project, String... arguments)
      throws InterruptedException {
    try {
      return new LabCommand(project, System.getenv(), arguments).run();
    } catch (UsageException | LabList.InvalidException e) {
      System.err.println(e.getMessage());
      return EXIT_USAGE;
    } catch (SolutionRejectedException e) {
      return e.report();
    } catch (IOException | UncheckedIOException e) {
      System.err.println(WatchLoop.describe(e));
      return EXIT_USAGE;
    }
  }

  private static void requireProject(ProjectLayout project) {
    if (!Files.exists(project.labList())) {
      throw new UsageException(
          "Cannot find build/labs. Run this command from the lab folder, which contains"
              + " lib/kit.jar");
    }
    if (!isWritable(project)) {
      throw new UsageException(
          "Cannot write to target/. Check its permissions; after a sudo, run sudo chown -R \"$USER\" target");
    }
  }

  /**
   * After a {@code sudo make}, the target folder or its subfolders can belong to another user.
   * Grading can do without its own.
   */
  private static boolean isWritable(ProjectLayout project) {
    try {
      Path target = Files.createDirectories(project.target());
      return Files.isWritable(target)
          && FileTree.entries(target).stream()
              .filter(it -> Files.isDirectory(it) && !it.equals(project.graderTarget()))
              .allMatch(Files::isWritable);
    } catch (IOException _) {
      return false;
    }
  }

  private int run() throws IOException, InterruptedException, SolutionRejectedException {
    List<String> targets = new ArrayList<>(args.targets());
    Supplier<List<String>> makeTargets = KitJar.isInHandout() ? List::of : TargetCheck::askMake;
    List<String> graderTargets = GradeCommand.targets(project, targets);
    List<String> commands = Stream.concat(COMMANDS.stream(), graderTargets.stream()).toList();
    new TargetCheck(LabList.read(project), commands, makeTargets, shell.program())
        .requireKnown(targets);
    if (targets.contains(CHECK_TARGETS)) {
      LabList.notes(project).forEach(System.err::println);
      return 0;
    }
    if (targets.remove(EXPLORE)) {
      return explore(targets);
    }
    boolean minimizesThoroughly = targets.remove(WHY);
    if (minimizesThoroughly && targets.isEmpty()) {
      throw new UsageException(
          "the 'why' command needs the arguments from a replay line, as in make why SIM=1 SEED=... RUN=\"...\" raft1");
    }
    boolean wantsPlayground = targets.remove(PLAY);
    if (wantsPlayground && targets.isEmpty()) {
      targets.add(chooser.defaultForPlayground().name());
    }
    if (wantsPlayground && targets.size() > 1) {
      throw new UsageException("play takes only one lab at a time");
    }
    // The names of the hand-in targets come from the plan, so a lab may have one of them.
    if (targets.size() == 1
        && graderTargets.containsAll(targets)
        && chooser.find(targets.getFirst()).isEmpty()
        && !minimizesThoroughly
        && !wantsPlayground) {
      return new GradeCommand(project, variables, shell).run(targets.getFirst(), args.flags());
    }
    requireSettingsApply(targets, minimizesThoroughly, wantsPlayground);
    if (targets.isEmpty()) {
      targets.add("help");
    }
    if (targets.getFirst().equals(CLASS_PATH)) {
      return printClassPath(targets.subList(1, targets.size()));
    }
    if (targets.equals(List.of(ServeCommand.NAME))) {
      return new ServeCommand(chooser, variables, shell).run(System.getenv());
    }
    ServeCommand.requireNoneOfItsVariables(variables);
    if (targets.size() > 1 || runsAllLabs(targets.getFirst())) {
      return multiTargetRun(runsTests(targets)).run(targets, labs);
    }
    String target = targets.getFirst();
    Optional<Lab> lab = chooser.find(target);
    if (wantsPlayground) {
      play(lab.orElseThrow(() -> new UsageException("Unknown lab " + target)));
    }
    return lab.isPresent()
        ? runLab(lab.get(), minimizesThoroughly)
        : new UtilityCommands(project, labs, args, variables).run(target);
  }

  /** Never returns. */
  private void play(Lab lab) throws IOException, InterruptedException, SolutionRejectedException {
    variables.notes().forEach(System.err::println);
    noteIgnored(
        "in the playground", SEED, SEEDS, PROCESS, DEBUG, RACE, FAULTS, ONLY, WATCH, FIELD, STOP);
    new Playground(labRun(chooser.forScripts(lab), List.of())).run();
  }

  private int runLab(Lab lab, boolean minimizesThoroughly)
      throws IOException, InterruptedException, SolutionRejectedException {
    List<String> notes = new ArrayList<>(variables.notes());
    if (!KitJar.isInHandout()) {
      LabList.missingFiles(lab).ifPresent(what -> notes.add("note: " + what));
    }
    notes.addAll(variables.ignoredNotes("on a lab's tests; it is for the check command", HISTORY));
    notes.addAll(variables.ignoredNotes("on one lab; use SEEDS", SOME_SEEDS));
    if (variables.isOn("WATCH")) {
      String reason = "in watch mode, which simulates the seeds in SEEDS";
      notes.addAll(
          variables.ignoredNotes(reason, SEED, PROCESS, DEBUG, FIELD, STOP, Variable.COVER));
    }
    notes.forEach(System.err::println);
    LabRun run =
        labRun(
            chooser.withRequestedTestClass(lab), minimizesThoroughly ? List.of("-why") : List.of());
    if (variables.isOn("WATCH")) {
      new Watch(run, notes).run(); // never returns
    }
    return run.run();
  }

  private int explore(List<String> targets)
      throws IOException, InterruptedException, SolutionRejectedException {
    List<String> explorable = Lab.explorable(labs).stream().map(Lab::name).toList();
    if (targets.isEmpty() || !explorable.containsAll(targets)) {
      throw new UsageException(
          explorable.isEmpty()
              ? "None of the labs here can be explored"
              : "explore must be followed by one of these labs: " + String.join(", ", explorable));
    }
    if (targets.size() > 1) {
      return multiTargetRun(/* runsTests= */ true).explore(targets, List.of());
    }
    ServeCommand.requireNoneOfItsVariables(variables);
    variables.notes().forEach(System.err::println);
    noteIgnored("on explore", WATCH, HISTORY, SOME_SEEDS);
    Lab lab = chooser.find(targets.getFirst()).orElseThrow();
    return labRun(chooser.forScripts(lab), List.of("-explore")).run();
  }

  private LabRun labRun(Lab lab, List<String> modeFlags) {
    List<String> flags = Stream.concat(modeFlags.stream(), args.flags().stream()).toList();
    return new LabRun(lab, variables, flags, shell);
  }

  /** Refuses flags and modes that these targets would silently drop. */
  private void requireSettingsApply(
      List<String> targets, boolean minimizesThoroughly, boolean wantsPlayground) {
    boolean runsTests = runsTests(targets);
    boolean runsOneLab = targets.size() == 1 && chooser.find(targets.getFirst()).isPresent();
    if (!args.flags().isEmpty() && !runsTests) {
      throw new UsageException(
          "No lab was named, so there is nothing to apply %s to (see %s help)"
              .formatted(String.join(" ", args.flags()), shell.program()));
    }
    if (minimizesThoroughly && (!runsOneLab || wantsPlayground)) {
      throw new UsageException("the 'why' command takes exactly one lab");
    }
    if (variables.isOn("WATCH") && !runsOneLab && (runsTests || targets.isEmpty())) {
      throw new UsageException("watch mode takes exactly one lab");
    }
  }

  private boolean runsTests(List<String> targets) {
    return targets.stream().anyMatch(it -> chooser.find(it).isPresent() || runsAllLabs(it));
  }

  /** The caches are recorded from the start, so that the later labs can use them. */
  private MultiTargetRun multiTargetRun(boolean runsTests) {
    if (runsTests) {
      new JvmCaches(project).recordInBackground(variables, shell);
    }
    return new MultiTargetRun(project, args, variables);
  }

  private void noteIgnored(String reason, Variable... ignored) {
    variables.ignoredNotes(reason, ignored).forEach(System.err::println);
  }

  /** {@code test} runs all labs only in a student handout; in the repository it tests the kit. */
  private static boolean runsAllLabs(String target) {
    return target.equals("all") || (target.equals("test") && KitJar.isInHandout());
  }

  /**
   * For programs that load a lab's classes themselves, such as benchmarks. An editor's JVM names no
   * lab, and gets one class path for all of them, without the kit.
   */
  private int printClassPath(List<String> names) throws IOException, SolutionRejectedException {
    RewrittenClassCache.ensureCached(); // the callers go on to start many simulators
    if (names.isEmpty()) {
      SolutionBuild build = SolutionBuild.ofAllLabs(variables.values(), project);
      build.compile();
      System.out.println(Jvm.classPath(build.classPath()));
    }
    for (String name : names) {
      Lab lab = chooser.find(name).orElseThrow(() -> new UsageException("Unknown lab " + name));
      System.out.println(
          labRun(chooser.withRequestedTestClass(lab), List.of()).compiledClassPath());
    }
    return 0;
  }
}
