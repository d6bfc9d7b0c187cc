package labkit.grader.student;

import static labkit.command.HandoutGrader.handInTarget;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.command.HandoutGrader;
import labkit.command.HandoutGrader.Request;
import labkit.events.Plurals;
import labkit.files.FileTree;
import labkit.grader.compilation.KitClasses;
import labkit.grader.compilation.SubmissionPreparation;
import labkit.grader.compilation.SubmissionPreparation.Prepared;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.TestList.Part;
import labkit.grader.submissions.LabLabel;
import labkit.grader.submissions.Submission;
import labkit.packaging.Archive;
import labkit.report.Screen;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.solution.InputFiles;

/**
 * {@code make lab4a} and the like: checks that the grader would accept the student's files, and
 * zips them. Every target of a lab packs all of that lab's packages, since a part's tests may need
 * them to compile. It runs no tests, so unfinished work can be handed in.
 */
final class HandIn {

  private static final int EXIT_FAILED = 1;
  private static final int WIDTH = 100;

  private final String target;
  private final Request request;
  private final Part part; // the first, if the target is a whole lab's
  private final String labOrPart;
  private final HandoutCourse course;
  private final Path zip;

  HandIn(String target, Request request) throws IOException {
    this.target = target;
    this.request = request;
    HandoutCourse newest = HandoutCourse.read(request.project());
    part =
        newest.testList().parts().stream()
            .filter(it -> List.of(handInTarget(it.name()), handInTarget(it.lab())).contains(target))
            .findFirst()
            .orElseThrow();
    boolean isWholeLab = target.equals(handInTarget(part.lab()));
    labOrPart = isWholeLab ? part.lab() : part.name();
    course = isWholeLab ? newest.assignmentFor(part.lab()) : newest.assignmentFor(part);
    zip = request.project().target().resolve("handin").resolve(target + ".zip");
  }

  static List<String> targets(HandoutCourse course) {
    return course.testList().parts().stream()
        .filter(part -> course.published().labs().contains(part.lab()))
        .flatMap(part -> Stream.of(part.name(), part.lab()))
        .map(HandoutGrader::handInTarget)
        .distinct()
        .toList();
  }

  /** Returns the exit status. */
  int run() throws IOException {
    List<Lab> needed = course.neededLabs(labOrPart);
    // One upload serves the whole plan, so it needs the plan's earlier labs too.
    List<String> order = course.testList().parts().stream().map(Part::lab).toList();
    List<Lab> graded =
        union(needed, course.plan().labs(course.testList())).stream()
            .filter(lab -> order.indexOf(lab.part()) <= order.indexOf(part.lab()))
            .toList();
    InputFiles inputs = HandoutCourse.inputsOf(request);
    InputFiles.Fingerprint checked = inputs.fingerprint();
    Submission submission = HandoutCourse.readSolution(request.solution(), graded);
    // The course's secret tests may need the rest of the lab, but it is no reason to refuse.
    Submission wholeLab =
        HandoutCourse.readSolution(request.solution(), union(graded, labsOf(part.lab())));
    KitClasses kit;
    try (GradingFolder folder =
        GradingFolder.open(request.project(), request.project().graderTarget())) {
      kit = folder.kit();
    }
    Submission packed = wholeLab.isRefused() ? submission : wholeLab;
    packed.notes().forEach(note -> System.out.println("note: " + note));
    if (!isAccepted(kit, submission, graded, needed)) {
      return refuse();
    }
    if (!inputs.fingerprint().equals(checked)) {
      System.out.println("A file changed during the check; run the same command again.");
      return refuse();
    }
    SortedMap<String, byte[]> files = packed.files();
    write(files, labOrPart);
    describe(files.keySet());
    conclude(
        needed.stream()
            .map(Lab::testPackage)
            .distinct()
            .filter(name -> kit.isStarterCode(submission, name))
            .toList());
    return 0;
  }

  private int refuse() {
    System.out.println(
        Files.exists(zip)
            ? "No zip was written, so %s still holds an earlier version.".formatted(zip)
            : "No zip was written.");
    return EXIT_FAILED;
  }

  private static List<Lab> union(List<Lab> some, List<Lab> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().toList();
  }

  private List<Lab> labsOf(String labOrPart) {
    return DefaultPlan.of(course.testList(), List.of(labOrPart)).labs(course.testList());
  }

  /** Prints the notes from compiling, and the grader's objections if it has any. */
  private boolean isAccepted(
      KitClasses kit, Submission submission, List<Lab> graded, List<Lab> needed)
      throws IOException {
    Set<RaftImplementation> rafts = EnumSet.noneOf(RaftImplementation.class);
    graded.forEach(lab -> rafts.addAll(course.planFor(submission).rafts(lab)));
    try (Sandbox sandbox = Sandbox.open(Isolation.NONE)) {
      Path folder = sandbox.newFolder();
      Prepared prepared =
          new SubmissionPreparation(kit, sandbox, rafts)
              .build(submission, folder, List.of(), graded);
      IntakeFile intake = prepared.intake();
      prepared.about().notes().stream()
          .filter(note -> !submission.notes().contains(note))
          .forEach(note -> System.out.println("note: " + note));
      if (!intake.isRunnable()) {
        System.out.println(
            submission.isRefused()
                ? "These files cannot be submitted:"
                : "The grader would give this submission no points:");
        intake.why().forEach(why -> System.out.println("    " + why));
        return false;
      }
      if (!needed.stream()
          .allMatch(
              lab -> rafts.stream().anyMatch(raft -> KitClasses.isCompiled(folder, raft, lab)))) {
        System.out.println("The grader could not run all of the tests, for the reason above.");
        return false;
      }
      return true;
    }
  }

  private void write(SortedMap<String, byte[]> files, String labOrPart) throws IOException {
    SortedMap<String, byte[]> entries = new TreeMap<>();
    files.forEach((name, bytes) -> entries.put(ProjectLayout.DEFAULT_SOLUTION + "/" + name, bytes));
    entries.put(LabLabel.FILE, LabLabel.of(labOrPart));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    // The entries get the current time, by which the grader can tell which upload is the newest.
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue());
      }
    }
    if (Files.exists(zip, LinkOption.NOFOLLOW_LINKS) && !holds(entries)) {
      moveAside();
    }
    // Nothing can be lost now, so this needs no atomic rename, which some shared folders lack.
    Files.deleteIfExists(zip);
    try {
      Files.write(FileTree.withParents(zip), bytes.toByteArray());
    } catch (IOException e) {
      Files.deleteIfExists(zip); // part of a zip must not get uploaded
      throw e;
    }
  }

  private boolean holds(Map<String, byte[]> entries) {
    try {
      Map<String, byte[]> old = Archive.read(zip, _ -> true);
      return old.keySet().equals(entries.keySet())
          && old.entrySet().stream()
              .allMatch(it -> Arrays.equals(it.getValue(), entries.get(it.getKey())));
    } catch (IOException _) { // not a zip
      return false;
    }
  }

  /** An earlier zip may be the only copy of that version of the student's work. */
  private void moveAside() throws IOException {
    Path folder = Files.createDirectories(zip.resolveSibling("earlier"));
    int number = 1;
    while (Files.exists(
        folder.resolve(target + "-" + number + ".zip"), LinkOption.NOFOLLOW_LINKS)) {
      number++;
    }
    Path moved = Files.move(zip, folder.resolve(target + "-" + number + ".zip"));
    System.out.println("Moved the previous zip to " + moved + ".");
  }

  private void describe(Set<String> files) {
    System.out.printf("Wrote %s with %s:%n", zip, Plurals.of(files.size(), "file", "files"));
    String names = String.join(" ", files);
    Screen.wrap("    " + names, 0, WIDTH).forEach(System.out::println);
  }

  private void conclude(List<String> untouchedPackages) {
    if (!untouchedPackages.isEmpty()) {
      System.out.printf(
          "warning: in %s, the code in %s is still the starter code. Is your work saved, and in this folder?%n",
          request.solution(), String.join(" and ", untouchedPackages));
    }
    System.out.printf(
        "It follows the submission policy, so you can upload it. To see your points, run %s %s%sgrade%n",
        request.program(),
        request.variables(),
        course.isNewest() ? "" : "RUN=\"-run %s\" ".formatted(labOrPart));
  }
}
