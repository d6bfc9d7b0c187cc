package labkit.handout;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static labkit.handout.StaffMember.git;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import labkit.MoreOf;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.handout.git.Git;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two hurried people publish random labs, fixes and plans, and push whatever gets staged. They omit
 * options, forget to pull, interrupt commands and try the solution in their clone. After every
 * push, the students' repository must have no secret, and must have lost nothing.
 *
 * <p>The checks read only the bare repository, and never the kit's record.
 */
@Tag("long")
class RandomPublishingTest {

  private static final int PUSHES = 8;
  private static final int MAX_STEPS = 100;
  private static final List<String> LABS = List.of("3", "4", "5");
  private static final Map<String, String> LAB_BY_PACKAGE =
      Map.of("kvsrv", "2", "raft", "3", "rsm", "4", "kvraft", "4");
  private static final Path SOLUTION = Path.of("src/main/java/rsm/Rsm.java");

  @TempDir private Path root;
  private Random random = new Random(0);
  private final List<String> story = new ArrayList<>();

  // What the course has decided, as far as anyone has published it.
  private final Set<String> withheld = new HashSet<>();
  private final Set<String> supplied = new HashSet<>();
  private final Set<String> assigned = new HashSet<>();
  private final Map<String, StaffMember> publisherByLab = new HashMap<>();
  private String raft = "";
  private String intro = "null";

  /** What students had after the last push: every object, and the text of some files. */
  private String history = "";

  private Map<String, String> files = Map.of();

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void noUpdateLeaksOrUndoesAnything(int seed) throws IOException {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    StaffMember professor = StaffMember.founder(root, "professor");
    StaffMember assistant = StaffMember.join(root, "assistant");
    git(root, "init", "--bare", "--template=", "backup.git");
    git(professor.labs(), "remote", "add", "backup", root.resolve("backup.git").toString());
    if (random.nextInt(4) > 0) {
      editPlan(professor, "4", 0);
    }

    for (int step = 0; Collections.frequency(story, "pushed") < PUSHES; step++) {
      assertThat(step).as("nobody can publish: %s", story).isLessThan(MAX_STEPS);
      boolean isProfessor = files.isEmpty() || random.nextBoolean();
      story.add(isProfessor ? "-- professor" : "-- assistant");
      StaffMember who = isProfessor ? professor : assistant;
      switch (random.nextInt(8)) {
        case 0 -> editPlan(who, pick(LABS), step);
        case 1 -> editKit(who, step);
        case 2 -> trySolution(professor);
        case 3 -> catchUp(who, isProfessor ? assistant : professor);
        default -> publish(who, step);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  @MoreOf("noUpdateLeaksOrUndoesAnything")
  void norWithMoreSeeds(int seed) throws IOException {
    noUpdateLeaksOrUndoesAnything(seed);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  // ---- What people do

  /**
   * A plan's name lists its edits, so a plan undoes another unless its name extends the other's.
   */
  private void editPlan(StaffMember who, String lab, int step) throws IOException {
    Path file = who.planFile(lab);
    String name = Files.exists(file) ? Files.readString(file).split("\"", -1)[3] : "plan";
    List<String> given =
        switch (lab) {
          case "3" -> List.of();
          case "4" -> random.nextInt(4) == 0 ? List.of() : List.of("raft");
          default -> pick(List.of(List.of("kvsrv"), List.copyOf(LAB_BY_PACKAGE.keySet())));
        };
    List<String> secret =
        lab.equals("4") && random.nextInt(4) > 0
            ? List.of(pick(TinyBuilder.LAB_4_TESTS))
            : List.of();
    who.writePlan(lab, name + "-" + step + ".", given, secret);
    story.add("edits " + root.relativize(file) + ": gives " + given + ", withholds " + secret);
  }

  private void editKit(StaffMember who, int step) throws IOException {
    who.addToPage("fix " + step);
    story.add("fixes the kit");
    if (random.nextBoolean()) {
      git(who.kit(), "commit", "-am", "Fix");
      story.add("commits that");
    }
  }

  private void trySolution(StaffMember who) throws IOException {
    if (Files.exists(who.labs().resolve(CourseRecord.PATH))) {
      who.commit("Attempt.java", Files.readString(SOLUTION));
      git(who.labs(), "revert", "--no-edit", "HEAD");
      git(who.labs(), "push", "--force", "backup", "HEAD:main");
      story.add("tries the solution, reverts it, and pushes to the backup");
    }
  }

  /** Gets whatever a refusal could ask for. */
  private void catchUp(StaffMember who, StaffMember other) throws IOException {
    if (Files.readString(other.page()).startsWith(files.getOrDefault(StaffMember.PAGE, ""))) {
      git(other.kit(), "commit", "--allow-empty", "-am", "Fix");
      git(who.kit(), "fetch", other.kit().toString());
      git(who.kit(), "reset", "--hard", "FETCH_HEAD");
    }
    for (String lab : LABS) {
      if (other.equals(publisherByLab.get(lab))) {
        FileTree.copy(other.planFile(lab), who.planFile(lab), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    story.add("catches up");
  }

  private void publish(StaffMember who, int step) throws IOException {
    List<String> options = new ArrayList<>();
    String lab = pick(List.of("3", "4", "4", "5"));
    switch (random.nextInt(3)) {
      case 0 -> options.add("PARTS=" + lab);
      case 1 -> options.add(Files.exists(who.planFile(lab)) ? "PLAN=lab" + lab : "PARTS=" + lab);
      default -> {}
    }
    String newRaft = random.nextInt(8) < (files.isEmpty() ? 5 : 1) ? "ours" + step : raft;
    String newIntro = random.nextInt(4) == 0 ? "due on day " + step : intro;
    if (!newRaft.equals(raft)) {
      options.add("RAFT=" + newRaft);
    }
    if (!newIntro.equals(intro)) {
      options.add("INTRO=" + newIntro);
    }
    if (!files.isEmpty() && random.nextInt(5) > 0) {
      new Git(who.labs()).tryText("pull", "--ff-only", "origin", "main");
    }
    story.add("make handout " + String.join(" ", options));
    if (stage(who, options.toArray(String[]::new))) {
      raft = newRaft;
      intro = newIntro;
      who.push();
      story.add("pushed");
      check(who);
    }
  }

  private boolean stage(StaffMember who, String[] options) throws IOException {
    boolean wasInterrupted = false;
    try {
      if (random.nextInt(3) == 0) {
        String file = pick(List.of(CourseRecord.PATH, StaffMember.PAGE, "plans/*", "src/**"));
        boolean isKilled = random.nextBoolean();
        wasInterrupted = who.interruptAt(file, isKilled, options);
        if (wasInterrupted && !isKilled) {
          assertThat(git(who.labs(), "status", "--porcelain")).as("%s", story).isEmpty();
        }
      }
      who.stage(options);
      return true;
    } catch (UsageException e) {
      story.add("refused: " + e.getMessage());
      assertThat(wasInterrupted).as("the same command finishes the job: %s", story).isFalse();
      assertThat(git(who.labs(), "status", "--porcelain")).as("%s", story).isEmpty();
      if (!files.isEmpty()) { // drops any attempt at the solution
        git(who.labs(), "fetch", "origin", "main");
        git(who.labs(), "reset", "--hard", "FETCH_HEAD");
      }
      return false;
    }
  }

  // ---- What students have

  private void check(StaffMember publisher) throws IOException {
    String earlierHistory = history;
    Map<String, String> earlier = files;
    Git students = new Git(root.resolve("labs.git"));
    // The jars are not compressed.
    history =
        new String(students.run(List.of("cat-file", "--batch", "--batch-all-objects")), ISO_8859_1);
    files = new HashMap<>();
    for (Path file : FileTree.files(publisher.labs())) {
      if (!file.startsWith(publisher.labs().resolve(".git"))) {
        files.put(publisher.labs().relativize(file).toString(), Files.readString(file, ISO_8859_1));
      }
    }
    learnDecisions(publisher, earlierHistory, earlier);
    String description = String.join("\n", story);

    for (String test : withheld) {
      assertThat(history.contains(test)).as("%s\nleaks %s", description, test).isFalse();
    }
    for (String name : LAB_BY_PACKAGE.keySet()) {
      assertThat(history.contains(TinyBuilder.referenceCanary(name)) && !supplied.contains(name))
          .as("%s\nleaks the compiled %s", description, name)
          .isFalse();
    }
    assertThat(history.contains("package rsm;")).as("%s\nleaks Rsm", description).isFalse();
    assertThat(history.contains("bob")).as("%s\nleaks a waiver", description).isFalse();

    assertThat(files.get("README.md")).as(description).endsWith(intro);
    assertThat(files.getOrDefault("lib/raft.jar", "")).as(description).contains(raft);
    earlier.forEach((file, text) -> {
      if (file.startsWith("plans/") || file.equals(StaffMember.PAGE)) {
        assertThat(files.get(file)).as("%s\nundoes %s", description, file).startsWith(text);
      } else if (file.startsWith("src/main") || file.endsWith(".jar")) {
        assertThat(files).as(description).containsKey(file);
      }
    });
  }

  private void learnDecisions(StaffMember who, String earlierHistory, Map<String, String> earlier)
      throws IOException {
    List<String> newPlans = new ArrayList<>(); // the text of each, which is empty for a default
    for (String lab : LABS) {
      String plan = Files.exists(who.planFile(lab)) ? Files.readString(who.planFile(lab)) : "";
      if (!plan.isEmpty()) {
        assigned.add(lab);
      }
      TinyBuilder.LAB_4_TESTS.stream()
          .filter(test -> plan.contains("[\"" + test) && !earlierHistory.contains(test))
          .forEach(withheld::add);
      String name = files.get("plans/" + lab);
      if (name != null && !name.equals(earlier.get("plans/" + lab))) {
        newPlans.add(name.isEmpty() ? "" : plan);
        assigned.add(lab);
        if (!name.isEmpty()) {
          publisherByLab.put(lab, who);
        }
      }
    }
    LAB_BY_PACKAGE.forEach((name, lab) -> {
      for (String plan : newPlans) {
        boolean isByDefault = plan.isEmpty() || plan.contains("\"kvraft\"");
        boolean isSupplied =
            isByDefault ? !assigned.contains(lab) : plan.contains('"' + name + '"');
        if (isSupplied && (raft.isEmpty() || !name.equals("raft"))) {
          supplied.add(name);
        }
      }
    });
  }
}
