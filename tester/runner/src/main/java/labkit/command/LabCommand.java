package labkit.command;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.GivenPackages;
import labkit.KitJar;
import labkit.KitVersion;
import labkit.Lab;
import labkit.runner.CheckHistoryCommand;
import labkit.runner.UsageException;
import labkit.solution.SolutionCommand;
import labkit.solution.SolutionRejectedException;
import labkit.solution.VerifierCommand;

/**
 * Runs a lab's tests, or another command: {@code [VARIABLES] TARGET [FLAGS]}, as described in
 * docs/command-line.md.
 *
 * <p>Exit status: that of the runner; 1 if the solution does not compile or is refused; 2 if the
 * command is wrong.
 */
public final class LabCommand {

  private static final int FAILED = 1;
  private static final int USAGE = 2;

  /** Before the words of a replay line. */
  private static final String WHY = "why";

  /** Before a lab, or alone. */
  private static final String PLAY = "play";

  private static final String FIRST_TO_PLAY = "raft1";

  static final String WATCH = "-watch";
  private static final String CLASS_PATH = "class-path";
  private static final String TORTURE = "torture";
  private static final String TORTURE_OF_LAB_4 = "torture4";

  /** How a flag RUN may name the parts of Lab 4. */
  private static final List<String> PARTS_OF_LAB_4 = List.of("4A", "4B", "4C", "4[");

  private final TypedWords typed;
  private final Variables variables;
  private final List<Lab> labs;

  private LabCommand(TypedWords typed) throws IOException {
    this.typed = typed;
    variables = Variables.of(typed.variables(), System.getenv());
    labs = Lab.all();
  }

  public static void main(String[] arguments) throws InterruptedException {
    // WSL 2 relays only IPv4 sockets to Windows, so the playground needs one. The JDK reads this
    // property once, when the first file or socket channel is opened, so it must come first.
    System.setProperty("java.net.preferIPv4Stack", "true");
    Locale.setDefault(Locale.Category.FORMAT, Locale.US); // javac may speak the user's language
    if (List.of(arguments).contains("--version") || List.of(arguments).contains("-version")) {
      System.out.println("Raft lab kit " + KitVersion.number() + ", Java " + Runtime.version());
      return;
    }
    Runtime.getRuntime().halt(status(arguments));
  }

  private static int status(String... arguments) throws InterruptedException {
    try {
      requireProject();
      return new LabCommand(typed(arguments)).run();
    } catch (UsageException e) {
      System.err.println(e.getMessage());
      return USAGE;
    } catch (SolutionRejectedException e) {
      return report(e);
    } catch (IOException e) {
      System.err.println("Cannot read or write a file: " + e);
      return USAGE;
    }
  }

  private static TypedWords typed(String... arguments) {
    TypedWords typed = TypedWords.of(List.of(arguments));
    String from = System.getenv(TypedPaths.FROM);
    return from == null ? typed : new TypedPaths(Path.of(from)).resolve(typed);
  }

  /** Prints why a solution was rejected, and returns the exit status. */
  static int report(SolutionRejectedException refusal) {
    if (!String.valueOf(refusal.getMessage()).isEmpty()) {
      System.err.println(refusal.getMessage());
    }
    return refusal.status();
  }

  private static void requireProject() throws IOException {
    if (!Files.exists(Path.of("build", "labs"))) {
      throw new UsageException(
          "Cannot find build/labs. Run this command from the lab folder, which contains"
              + " lib/kit.jar");
    }
    if (!isWritable(Path.of("target"))) {
      throw new UsageException(
          "Cannot write to target/. Take ownership of that folder or delete it");
    }
  }

  /** After one {@code sudo make}, some or all of its folders can belong to another user. */
  private static boolean isWritable(Path target) throws IOException {
    try {
      Files.createDirectories(target);
    } catch (IOException _) {
      return false;
    }
    try (Stream<Path> entries = Files.list(target)) {
      return Files.isWritable(target)
          && entries.filter(Files::isDirectory).allMatch(Files::isWritable);
    } catch (AccessDeniedException _) {
      return false;
    }
  }

  private int run() throws IOException, InterruptedException, SolutionRejectedException {
    List<String> targets = new ArrayList<>(typed.targets());
    boolean isExplained = targets.remove(WHY);
    if (isExplained && targets.isEmpty()) {
      throw new UsageException(
          "'why' needs the arguments of a replay line: why SIM=1 SEED=..." + " RUN=\"...\" raft1");
    }
    boolean isPlayed = targets.remove(PLAY);
    if (isPlayed && targets.isEmpty()) {
      targets.add(
          find(FIRST_TO_PLAY)
              .or(() -> scripted().findFirst())
              .orElseThrow(
                  () -> new UsageException("None of the labs here supports the playground"))
              .name());
    }
    if (isPlayed && targets.size() > 1) {
      throw new UsageException("play takes only one lab at a time");
    }
    if (targets.isEmpty()) {
      targets.add("help");
    }
    if (targets.getFirst().equals(CLASS_PATH)) {
      return printClassPath(targets.subList(1, targets.size()));
    }
    if (targets.size() > 1 || isSeveral(targets.getFirst())) {
      return new SeveralCommands(typed, variables).run(targets, labs);
    }
    String target = targets.getFirst();
    Optional<Lab> lab = lab(target);
    if (isPlayed) {
      Lab played = lab.orElseThrow(() -> new UsageException("Unknown lab " + target));
      new Play(new LabRun(scripted(played), variables, typed.flags(), program(), false)).run();
    }
    if (lab.isPresent()) {
      variables.notes().forEach(System.err::println);
      List<String> flags = new ArrayList<>(typed.flags());
      boolean isWatched = flags.remove(WATCH) || variables.isOn("WATCH");
      LabRun run = new LabRun(withItsTest(lab.get()), variables, flags, program(), isExplained);
      if (isWatched) {
        new Watch(run).run();
      }
      return run.run();
    }
    return other(target);
  }

  /** The lab, or the one of its tests that takes what was typed. */
  private Lab withItsTest(Lab lab) {
    if (variables.get(LabRun.FOLDER).isPresent()) {
      return lab.forFolder()
          .orElseThrow(() -> new UsageException(lab.name() + " does not support FOLDER"));
    }
    return variables.get("SCRIPT").isEmpty() ? lab : scripted(lab);
  }

  /** The labs that run scripts. */
  private Stream<Lab> scripted() {
    return labs.stream().filter(lab -> !lab.isTorture() && lab.forScripts().isPresent());
  }

  /** The lab with the class that runs scripts. */
  private Lab scripted(Lab lab) {
    String others = scripted().map(Lab::name).collect(Collectors.joining(", "));
    return lab.forScripts()
        .orElseThrow(() ->
            new UsageException(
                lab.name()
                    + " does not support scripts"
                    + (others.isEmpty() ? "" : "; try one of these labs: " + others)));
  }

  private static boolean isSeveral(String target) {
    return target.equals("all") || (target.equals("test") && KitJar.isInHandout());
  }

  /** For programs that load a lab's classes themselves, such as benchmarks. */
  private int printClassPath(List<String> names) throws IOException, SolutionRejectedException {
    for (String name : names) {
      Lab lab = find(name).orElseThrow(() -> new UsageException("Unknown lab " + name));
      System.out.println(
          new LabRun(withItsTest(lab), variables, List.of(), "", false).compiledClassPath());
    }
    return 0;
  }

  private Optional<Lab> lab(String name) {
    Optional<Lab> lab = find(name);
    Optional<Lab> ofLab4 = find(TORTURE_OF_LAB_4);
    if (!name.equals(TORTURE) || ofLab4.isEmpty()) {
      return lab;
    }
    // In the release 4575b3f, this target had the tests of both labs.
    String flags = variables.get("RUN").orElse("") + typed.flags();
    if (PARTS_OF_LAB_4.stream().anyMatch(flags::contains)
        || GivenPackages.usedBy(Path.of(""), variables.values()).containsKey("raft")) {
      return ofLab4;
    }
    System.err.println("note: torture covers only Lab 3; run torture4 to include Lab 4");
    return lab;
  }

  private Optional<Lab> find(String name) {
    return labs.stream().filter(lab -> lab.name().equals(name)).findFirst();
  }

  /** What the user has typed before the target. */
  private static String program() {
    if (System.getenv(Variables.TYPED_AFTER_MAKE) != null) {
      return "make";
    }
    return Optional.ofNullable(System.getenv("LAB_PROGRAM")).orElse("java -jar " + KitJar.path());
  }

  private int other(String target)
      throws IOException, InterruptedException, SolutionRejectedException {
    switch (target) {
      case "help" -> help();
      case "check-submission" -> {
        return checkSubmission() ? 0 : FAILED;
      }
      case "check" -> {
        return CheckHistoryCommand.run(variables.get("HISTORY").orElse(""));
      }
      case "clean" -> FileTree.delete(Path.of("target"));
      case "record-caches" -> JvmCaches.record();
      case "train" -> {
        return JvmCaches.train();
      }
      default -> {
        if (KitJar.isInHandout()) {
          throw new UsageException(
              "Unknown target " + target + "; run " + program() + " help for a list of targets");
        }
        return new SeveralCommands(typed, variables).runMake(target);
      }
    }
    return 0;
  }

  /** The script prints the same where there is no JDK. */
  private void help() throws IOException {
    for (String line : Files.readAllLines(Path.of("build", "usage"))) {
      if (line.equals("@labs")) {
        labs.stream()
            .filter(lab -> !isAlias(lab))
            .map(lab -> "  %-18s%s".formatted(lab.name(), lab.description()))
            .forEach(System.out::println);
      } else {
        System.out.println(line);
      }
    }
  }

  /** Whether an earlier line of {@code build/labs} runs the same tests on the same packages. */
  private boolean isAlias(Lab lab) {
    return labs.subList(0, labs.indexOf(lab)).stream()
        .anyMatch(earlier ->
            earlier.testClass().equals(lab.testClass())
                && earlier.packages().equals(lab.packages()));
  }

  private boolean checkSubmission() throws IOException, SolutionRejectedException {
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "check-");
    try {
      SolutionCommand.compileAll(variables.values(), folder);
      return VerifierCommand.verify(folder, List.of());
    } finally {
      FileTree.delete(folder);
    }
  }
}
