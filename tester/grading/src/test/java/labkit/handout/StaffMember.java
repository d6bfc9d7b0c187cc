package labkit.handout;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.grader.Assignments;
import labkit.handout.git.Git;
import labkit.solution.SolutionRejectedException;

/**
 * Someone with a tiny checkout of the kit and a clone of the students' repository. Their commands
 * are the real ones, except that a {@link TinyBuilder} writes the files.
 */
record StaffMember(Path kit, Path labs) {

  /** A page of the kit that every handout has. */
  static final String PAGE = "docs/page.md";

  private static final Map<String, List<String>> TESTS_BY_LAB =
      Map.of(
          "3", List.of("TestInitialElection3A"),
          "4", Stream.concat(Stream.of("TestBasic4A"), TinyBuilder.LAB_4_TESTS.stream()).toList(),
          "5", List.of("TestStaticOneShardGroup5A"));

  /** Creates the course's two bare repositories, {@code kit.git} and {@code labs.git}. */
  static StaffMember founder(Path root, String name) throws IOException {
    for (String repository : List.of("kit.git", "labs.git")) {
      git(root, "init", "--bare", "--template=", "--initial-branch=main", repository);
    }
    StaffMember founder = join(root, name);
    TinyBuilder.write(founder.page(), "page\n");
    founder.shareKit();
    return founder;
  }

  static StaffMember join(Path root, String name) throws IOException {
    StaffMember member = new StaffMember(root.resolve(name, "kit"), root.resolve(name, "our labs"));
    git(root, "clone", "--template=", "kit.git", member.kit.toString());
    git(root, "clone", "--template=", "labs.git", member.labs.toString());
    return member;
  }

  static String git(Path folder, String... arguments) throws IOException {
    Map<String, String> environment =
        Map.of(
            "GIT_CONFIG_GLOBAL", "/dev/null",
            "GIT_AUTHOR_NAME", "Ada",
            "GIT_AUTHOR_EMAIL", "ada@example.org",
            "GIT_COMMITTER_NAME", "Ada",
            "GIT_COMMITTER_EMAIL", "ada@example.org");
    return new Git(folder, environment).text(arguments);
  }

  // ---- The kit

  Path page() {
    return kit.resolve("src/handout").resolve(PAGE);
  }

  void addToPage(String line) throws IOException {
    Files.writeString(page(), Files.readString(page()) + line + "\n");
  }

  void shareKit() throws IOException {
    git(kit, "add", "src");
    git(kit, "commit", "--allow-empty", "-m", "Fix");
    git(kit, "push", "origin", "HEAD:main");
  }

  Path planFile(String lab) {
    return kit.resolve("grading/lab" + lab, "plan.json");
  }

  /** The name ends up in the handout's {@code plans/LAB}. */
  void writePlan(String lab, String name, List<String> given, List<String> withheld)
      throws IOException {
    List<Map<String, Object>> tests =
        TESTS_BY_LAB.getOrDefault(lab, List.of()).stream()
            .map(test -> Map.<String, Object>of("name", test, "points", 1))
            .toList();
    Gson gson = new Gson();
    TinyBuilder.write(
        planFile(lab),
        """
        {"name": "%s", "rules": "%s", "given": %s, "changes": {"withheld": %s},
         "allowed": {"bob": ["java.io.File"]}, "parts": [{"name": "all", "tests": %s}]}
        """
            .formatted(
                name,
                KitVersion.ofTests(),
                gson.toJson(given),
                gson.toJson(withheld),
                gson.toJson(tests)));
  }

  // ---- Publishing

  /** Takes make's variables, such as {@code PLAN=lab4}. INTRO is the text itself. */
  static HandoutRequest request(String... variables) {
    Map<String, String> values = new HashMap<>();
    for (String variable : variables) {
      String[] nameAndValue = variable.split("=", 2);
      values.put(nameAndValue[0], nameAndValue[1]);
    }
    return new HandoutRequest(
        Optional.ofNullable(values.get("PLAN")),
        Optional.ofNullable(values.get("PARTS")).map(parts -> List.of(parts.split(" "))),
        Optional.ofNullable(values.get("INTRO")).map(CourseIntro::new),
        values.containsKey("OVERRIDE") ? Set.of(values.get("OVERRIDE").split(" ")) : Set.of(),
        values);
  }

  CoursePlans plans() throws IOException {
    return new CoursePlans(ProjectLayout.CURRENT, new Assignments(kit));
  }

  /** {@code make handout REPO=}, which returns its notes. */
  List<String> stage(String... variables) throws IOException {
    HandoutRequest request = request(variables);
    List<String> notes = new ArrayList<>();
    try (StudentRepository repository = new StudentRepository(labs)) {
      new Publisher(
              ProjectLayout.CURRENT, plans(), request, new TinyBuilder(kit, request), notes::add)
          .update(repository);
    } catch (SolutionRejectedException e) {
      throw new AssertionError(e);
    }
    return notes;
  }

  List<String> publish(String... variables) throws IOException {
    List<String> notes = stage(variables);
    push();
    return notes;
  }

  void push() throws IOException {
    git(labs, "commit", "--allow-empty", "-m", "Update");
    git(labs, "push", "origin", "HEAD:main");
  }

  void pull() throws IOException {
    git(labs, "pull", "--ff-only", "origin", "main");
  }

  /** Commits a file of their own to the students' repository. */
  void commit(String file, String text) throws IOException {
    TinyBuilder.write(labs.resolve(file), text);
    git(labs, "add", "-A");
    git(labs, "commit", "-m", "Work");
  }

  /**
   * Stages until git is about to write this file, and then fails as if the disk were full.
   *
   * @param isKilled leaves the clone as it was at that moment, with no chance to clean up
   * @return false if the update finished, because it does not write that file
   */
  boolean interruptAt(String file, boolean isKilled, String... variables) throws IOException {
    Path snapshot = labs.resolveSibling("snapshot");
    Path attributes = labs.resolve(".git/info/attributes");
    TinyBuilder.write(attributes, file + " filter=fail\n");
    git(labs, "config", "filter.fail.required", "true");
    git(labs, "config", "filter.fail.clean", "cat");
    git(
        labs,
        "config",
        "filter.fail.smudge",
        "if [ -e ../snapshot ]; then cat; else cp -a . ../snapshot; exit 1; fi");
    try {
      stage(variables);
      return false;
    } catch (Git.FailedException e) {
      if (Files.notExists(snapshot)) {
        throw e;
      }
      FileTree.delete(isKilled ? labs : snapshot);
      if (isKilled) {
        Files.move(snapshot, labs);
      }
      return true;
    } finally {
      Files.delete(attributes);
    }
  }
}
