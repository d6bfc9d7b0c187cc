package labkit.course.intake;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import labkit.Sampled;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.TestArchives;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A student makes random uploads on successive days. Whether they arrive in one export or in two
 * batches in either order, the grader accounts for every file, and either grades the last version
 * of each class or asks for a review.
 */
@Tag("long")
class UploadAccountingTest {

  private static final List<String> CLASSES = List.of("Clerk", "KvServer", "Lock");

  private static final List<String> FOLDERS =
      List.of("", "kvsrv/", "lab2/kvsrv/", "lab2/src/main/java/kvsrv/");

  private enum Style {
    CANVAS("ada_123_5000%1$d_%2$s"),
    BLACKBOARD("Lab2_ada_attempt_2026-11-0%1$d-10-11-12_%2$s"),
    BRIGHTSPACE("123-77 - Ada - Nov %1$d, 2026 1011 AM/%2$s"),
    MOODLE("Ada_123_assignsubmission_file/%2$s"),
    FLAT_MOODLE("Ada_123_assignsubmission_file_%2$s"),
    FOLDER("ada/%2$s");

    private final String format;

    Style(String format) {
      this.format = format;
    }

    boolean ordersUploads() {
      return format.contains("%1$d");
    }
  }

  private record Sent(int day, String path, byte[] bytes) {}

  private static Plan plan;

  @TempDir private Path folder;

  private final List<Sent> uploads = new ArrayList<>();
  private final Map<String, byte[]> lastVersions = new TreeMap<>();

  // Both hold the ends of paths, which are unique.
  private final List<String> allFiles = new ArrayList<>();
  private final Map<String, String> lastFiles = new HashMap<>();

  @BeforeAll
  static void createPlan() throws IOException {
    TestList testList = TestList.read(CURRENT);
    plan = DefaultPlan.of(testList, List.of("2"), 1);
  }

  static IntStream seeds() {
    return IntStream.range(0, 10 * Style.values().length);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sampled("^\\[1?\\d]")
  void gradesTheLastVersionsOrAsksForReview(int seed) throws IOException {
    Random random = new Random(seed);
    Style style = Style.values()[seed % Style.values().length];
    int days = 2 + random.nextInt(3) / 2;
    for (int day = 1; day <= days; day++) {
      upload(style, day, random);
    }
    if (style.ordersUploads()) {
      Collections.shuffle(uploads, random);
    }
    int split = 1 + random.nextInt(days - 1);
    Path first = export("first", uploads.subList(0, split), random);
    Path second = export("second", uploads.subList(split, days), random);
    boolean areAllDated = uploads.stream().allMatch(upload -> upload.path.endsWith(".zip"));

    boolean isGradedAsOne = check(export("whole", uploads, random));
    boolean isGradedInOrder = check(first, second);
    boolean isGradedInReverse = check(second, first);

    // Asking for a review every time would satisfy the checks above.
    if (style.ordersUploads() || areAllDated) {
      assertThat(List.of(isGradedAsOne, isGradedInOrder)).containsOnly(true);
    }
    if (style.ordersUploads()) {
      assertThat(isGradedInReverse).isTrue();
    }
    assertThat(check(first, second, first)).isEqualTo(isGradedInOrder);
  }

  private void upload(Style style, int day, Random random) throws IOException {
    List<String> classes = new ArrayList<>(CLASSES);
    Collections.shuffle(classes, random);
    if (random.nextInt(3) == 0) {
      String name = "%s-%x.java".formatted(classes.getFirst(), random.nextLong());
      uploads.add(
          new Sent(day, style.format.formatted(day, name), edit(classes.getFirst(), day, name)));
      return;
    }
    String name = "lab2-%d.zip".formatted(10 - day); // so that names do not give the order away
    String prefix = FOLDERS.get(random.nextInt(FOLDERS.size()));
    Map<String, byte[]> files = new TreeMap<>();
    for (String type : classes.subList(0, 1 + random.nextInt(classes.size()))) {
      String path = prefix + type + ".java";
      files.put(path, edit(type, day, name + "/" + path));
    }
    if (random.nextBoolean()) {
      String stray = List.of("", "games/", "lab2/games/").get(random.nextInt(3)) + "Snake.java";
      files.put(stray, TestArchives.bytes(random.nextBoolean() ? "package games;" : ""));
      allFiles.add(name + "/" + stray);
    }
    uploads.add(
        new Sent(day, style.format.formatted(day, name), TestArchives.zip(files, _ -> day)));
  }

  private byte[] edit(String type, int day, String file) {
    byte[] code =
        TestArchives.bytes("package kvsrv; public class %s { int day%d; }".formatted(type, day));
    lastVersions.put("kvsrv/" + type + ".java", code);
    lastFiles.put(type, file);
    allFiles.add(file);
    return code;
  }

  /** Writes a folder or zip that was downloaded after its last upload. */
  private Path export(String name, List<Sent> batch, Random random) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    batch.forEach(upload -> files.put(upload.path, upload.bytes));
    files.put("~bob/kvsrv/Clerk.java", TestArchives.bytes("package kvsrv;"));
    Path export = TestArchives.put(folder, name + (random.nextBoolean() ? ".zip" : ""), files);
    FileTime time = FileTime.from(batch.getLast().day, TimeUnit.DAYS);
    TestArchives.setTimes(export, time);
    return export;
  }

  /** Grades the batches into a new folder, and returns whether the student gets a grade. */
  private boolean check(Path... batches) throws IOException {
    Path out = Files.createTempDirectory(folder, "out");
    ResultsFolder results = new ResultsFolder(out);
    TestList testList = TestList.read(CURRENT);
    List<Reading> read = new ArrayList<>();
    for (Path source : batches) {
      try (Batch batch = new Batch(CURRENT, source)) {
        BatchReader reader = new BatchReader(batch, results);
        assertThat(reader.rows()).hasSize(2);
        String id = reader.rows().getFirst();
        reader.deliver(id, plan, testList, /* replacesEarlier= */ false);
        read.add(new RowReader(results, plan, testList).read(id).orElseThrow());
      }
    }
    Submission ada = read.getLast().submission();
    assertThat(read.getLast().fates()).hasSameSizeAs(allFiles);
    if (ada.needsReview()) {
      return false;
    }
    assertThat(ada.files()).containsExactlyInAnyOrderEntriesOf(lastVersions);
    for (String file : allFiles) {
      if (!lastFiles.containsValue(file)) {
        assertThat(ada.notes()).as(file).anyMatch(note -> note.contains(file));
      }
    }
    return true;
  }
}
