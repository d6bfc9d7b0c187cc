package semester;

import static org.assertj.core.api.Assertions.assertThat;

import handout.HandoutCopy;
import handout.HandoutCopy.Output;
import java.io.IOException;
import java.nio.file.Path;
import labkit.files.FileTree;
import mutants.SolutionSources;
import org.apache.commons.lang3.StringUtils;

/**
 * Does Lab 4 in the instructor's handout. Their first version misses the deadline that the course
 * has relaxed to 3 s. Their second meets it, although it would miss the standard one.
 */
final class Student {

  /** A failing {@code make grade}, and the replay command that it printed. */
  record Failure(Output grade, Output replay) {}

  private static final Step<HandoutCopy> FOLDER = new Step<>(Student::unpack);
  private static final Step<Failure> FIRST_TRY = new Step<>(Student::failAndReplay);
  private static final Step<HandoutCopy> FIXED = new Step<>(Student::fix);
  private static final Step<Output> FINAL_GRADE = new Step<>(() -> FIXED.get().run("make grade"));
  private static final Step<Path> UPLOAD = new Step<>(Student::pack);

  private Student() {}

  private static HandoutCopy unpack() throws IOException {
    Path zip = Instructor.handout().resolveSibling(Instructor.NAME + ".zip");
    Path laptop = Instructor.newFolder("student");
    Zips.extract(zip, laptop);
    return new HandoutCopy(FileTree.entries(laptop).getFirst()).withJvmCaches().withReference();
  }

  private static Failure failAndReplay() throws IOException {
    HandoutCopy handout = FOLDER.get();
    writeLateRsm(handout.folder().resolve("src/main/java"), 5);
    Output grade = handout.run("make J=1 RUN='-run 4A' grade");
    String replay =
        grade.out().stream()
            .filter(line -> line.strip().startsWith("replay: "))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no replay command in " + grade));
    return new Failure(grade, handout.run(StringUtils.substringAfter(replay, "replay: ")));
  }

  private static HandoutCopy fix() throws IOException {
    FIRST_TRY.get();
    writeLateRsm(FOLDER.get().folder().resolve("src/main/java"), 2);
    return FOLDER.get();
  }

  private static Path pack() {
    Output packed = FIXED.get().run("make lab4");
    assertThat(packed.status()).as(packed.text()).isZero();
    return FIXED.get().folder().resolve("target/handin/lab4.zip");
  }

  /** Writes an Rsm that takes this long to release a submit once its server is deposed. */
  static void writeLateRsm(Path sources, int seconds) throws IOException {
    SolutionSources.writePackages(sources, "rsm");
    Instructor.edit(
        sources.resolve("rsm/Rsm.java"),
        "return result.get();",
        "if (result.get() instanceof WrongLeader) Thread.sleep(%d); return result.get();"
            .formatted(1000 * seconds));
  }

  static Failure firstTry() {
    return FIRST_TRY.get();
  }

  /** Their folder, with the second version in it. */
  static HandoutCopy folder() {
    return FIXED.get();
  }

  /** A full {@code make grade} of the second version. */
  static Output finalGrade() {
    return FINAL_GRADE.get();
  }

  /** The zip that they hand in. */
  static Path upload() {
    return UPLOAD.get();
  }
}
