package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.course.CourseModel.Grade;
import labkit.course.CourseModel.Rules;
import labkit.course.GradeCommand.Output;
import labkit.engine.Reply;
import labkit.files.FileTree;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.Samples;
import labkit.grader.submissions.TestArchives;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

/** Takes random actions on the real grader and on its model, for {@link RandomStaffTest}. */
final class RandomStaff {

  /** Canvas numbers its attachments, so their order is clear however they are imported. */
  private static final List<String> IDS = List.of("ada_101", "bob_102");

  private static final int UPLOADS = 3;

  private static final String PLAN =
      """
      {"name": "lab", "seeds": %d, "isolation": "none", "audit": "none", "allowed": {%s}, %s "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]},
        {"name": "3B", "tests": [{"name": "TestBasicAgree3B", "points": %d}]}]}
      """;

  /** One person's results. */
  private record Desk(Path out, CourseModel model) {}

  private final Path folder;
  private final Random random;
  private final Set<String> statuses;
  private final List<Desk> desks;
  private final List<String> history = new ArrayList<>();
  private Rules rules = new Rules(6, 1, Set.of(), false);

  /** Adds each status that it sees to {@code statuses}. */
  RandomStaff(Path folder, long seed, Set<String> statuses) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.statuses = statuses;
    random = new Random(new SplittableRandom(seed).nextLong());
    desks =
        Stream.of("a", "b").map(name -> new Desk(folder.resolve(name), new CourseModel())).toList();
    writePlan(planFile());
  }

  List<String> history() {
    return history;
  }

  void act() throws Exception {
    int index = random.nextInt(2);
    Desk desk = desks.get(index);
    switch (desk.model.ids().isEmpty() ? 0 : random.nextInt(10)) {
      case 0, 1, 2 -> gradeBatch(desk);
      case 3, 4 -> copy(desk, desks.get(1 - index));
      default -> actWithoutRuns(desk);
    }
  }

  private void actWithoutRuns(Desk desk) throws Exception {
    String id = pick(desk.model.ids().stream().sorted().toList());
    switch (random.nextInt(8)) {
      case 0, 1 -> editPlan(id);
      case 2, 3 -> decide(desk, id);
      case 4 -> checkOff(desk, id);
      case 5 -> fillInGradebook(desk);
      case 6 -> export(desk);
      default -> merge(desk);
    }
  }

  void combineAndFinish() throws Exception {
    for (int index = 0; index < 2; index++) {
      if (!desks.get(index).model.ids().isEmpty()) {
        copy(desks.get(index), desks.get(1 - index));
      }
    }
    Desk desk = pick(desks);
    Output output = command(newMachine(() -> {}), "run", "--out=" + desk.out, "--public-seeds=0");
    desk.model.ids().forEach(id -> desk.model.finishRuns(id, rules));
    assertStatus(output, checkTables(desk));
    fillInGradebook(desk);
  }

  // ---- Uploads

  private void gradeBatch(Desk desk) throws Exception {
    Path batch = folder.resolve("batch" + history.size());
    List<String> ids = random.nextBoolean() ? IDS : List.of(pick(IDS));
    for (String id : ids) {
      int number = 1 + random.nextInt(UPLOADS);
      byte[] code =
          TestArchives.bytes("package raft; class Raft {} // %s %d".formatted(id, number));
      TestArchives.put(
          batch,
          "%s_900%d_lab-%2$d.zip".formatted(id, number),
          TestArchives.zip(Map.of("raft/Raft.java", code), _ -> number));
      desk.model.upload(id, number);
      history.add("upload %s %d".formatted(id, number));
    }
    Rules atStart = rules;
    int fault = random.nextInt(4);
    int moment = 1 + random.nextInt(3);
    AtomicInteger runs = new AtomicInteger();
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    desk.model.ids().forEach(desk.model::beginRuns);
    ScriptedMachine machine =
        newMachine(() -> {
          if (runs.incrementAndGet() == moment && fault == 0) {
            throw new IllegalStateException("killed");
          } else if (runs.get() == moment && fault == 1) {
            overlap(desk, failure);
          }
        });
    Output output =
        command(
            machine,
            "run",
            "--submissions=" + batch,
            "--plan=" + planFile(),
            "--out=" + desk.out,
            "--public-seeds=0",
            "--jobs=1");
    if (failure.get() != null) {
      throw new AssertionError("during a run", failure.get());
    }
    if (fault == 0 && runs.get() >= moment) {
      history.add("killed");
      assertThat(output.status()).isEqualTo(3);
      loseAFile(desk);
    } else {
      assertThat(output.status()).as(output.combined()).isNotEqualTo(2);
      desk.model.ids().forEach(id -> desk.model.finishRuns(id, atStart));
      checkTables(desk);
    }
  }

  private void overlap(Desk desk, AtomicReference<@Nullable Throwable> failure) {
    history.add("meanwhile");
    try {
      actWithoutRuns(desk);
    } catch (Exception | AssertionError e) {
      failure.set(e);
    }
  }

  /** A worker goes by the code that is in the row now. */
  private static ScriptedMachine newMachine(Runnable beforeRun) {
    ScriptedMachine machine = new ScriptedMachine();
    machine.replyWith(run -> {
      beforeRun.run();
      String code =
          Uncheck.get(() ->
              Files.readString(run.classes().resolve("../../src/raft/Raft.java").normalize()));
      return run.task().test().endsWith("3B") && code.matches(".*[02468]")
          ? Reply.failure("no agreement")
          : Reply.PASS;
    });
    return machine;
  }

  /** As if a kill had come before it was written. */
  private void loseAFile(Desk desk) throws IOException {
    String row = pick(desk.model.ids().stream().sorted().toList()) + "/";
    Files.deleteIfExists(
        desk.out.resolve(
            row + pick(List.of("result.json", "intake.json", "about.json", ".cache.json"))));
  }

  // ---- Other actions

  private void copy(Desk from, Desk to) throws IOException {
    boolean overwrites = random.nextInt(4) > 0;
    history.add(
        "copy %s%s".formatted(from.out.getFileName(), overwrites ? "" : " without overwriting"));
    for (Path file : FileTree.files(from.out)) {
      Path copy = FileTree.withParents(to.out.resolve(from.out.relativize(file)));
      // Each process has a list of checksums, which goes on growing while commands share a process.
      boolean isList = file.getFileName().toString().startsWith("checksums-");
      if (Files.notExists(copy) || (isList ? Files.size(file) > Files.size(copy) : overwrites)) {
        Files.copy(
            file, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    to.model.copyFrom(from.model);
  }

  private void editPlan(String id) throws IOException {
    rules =
        switch (random.nextInt(4)) {
          case 0 ->
              new Rules(pick(List.of(6, 16)), rules.seeds(), rules.waived(), rules.hasCheckOff());
          case 1 ->
              new Rules(rules.points(), 3 - rules.seeds(), rules.waived(), rules.hasCheckOff());
          case 2 -> new Rules(rules.points(), rules.seeds(), Set.of(id), rules.hasCheckOff());
          default -> new Rules(rules.points(), rules.seeds(), rules.waived(), !rules.hasCheckOff());
        };
    history.add(rules.toString());
    writePlan(planFile());
  }

  private Path planFile() {
    return folder.resolve("plan.json");
  }

  private void writePlan(Path file) throws IOException {
    String waivers =
        rules.waived().stream()
            .map("\"%s\": [\"TestBasicAgree3B\"]"::formatted)
            .collect(Collectors.joining());
    String byHand = rules.hasCheckOff() ? "\"byHand\": {\"Demo\": 5}," : "";
    Files.writeString(
        file,
        Samples.forTheseTests(PLAN.formatted(rules.seeds(), waivers, byHand, rules.points())));
  }

  private void decide(Desk desk, String id) throws Exception {
    if (desk.model.hasAllRuns(id, rules)) {
      int points = desk.model.hasDecision(id) && random.nextBoolean() ? -1 : random.nextInt(3);
      Output output =
          points < 0
              ? command("decide", desk.out.toString(), id, "--remove")
              : command("decide", desk.out.toString(), id, "" + points, "Reviewed.");
      boolean isRefused = points >= 0 && desk.model.lacksPoints(id, rules);
      assertThat(output.status()).as(output.combined()).isEqualTo(isRefused ? 2 : 0);
      if (!isRefused) {
        desk.model.decide(id, points, rules);
        checkTables(desk);
      }
    }
  }

  private void checkOff(Desk desk, String id) throws Exception {
    if (!rules.hasCheckOff()) {
      rules = new Rules(rules.points(), rules.seeds(), rules.waived(), true);
      writePlan(planFile());
    }
    int points = random.nextInt(3);
    Path file =
        Files.writeString(folder.resolve("points.csv"), "ID,Demo\n%s,%d\n".formatted(id, points));
    history.add("check-off %s %d".formatted(id, points));
    boolean replaces = random.nextBoolean();
    Output output =
        replaces
            ? command("points", desk.out.toString(), file.toString(), "--replace")
            : command("points", desk.out.toString(), file.toString());
    assertThat(output.status())
        .as(output.combined())
        .isEqualTo(desk.model.checkOff(id, points, replaces) ? 0 : 1);
    checkTables(desk);
  }

  private void merge(Desk desk) throws Exception {
    Output output = command("merge", desk.out.toString());
    assertStatus(output, checkTables(desk));
  }

  private void export(Desk desk) throws Exception {
    assertThat(command("export", "gradescope", desk.out.toString()).status()).isZero();
    checkTables(desk)
        .forEach((id, grade) -> {
          Path file = desk.out.resolve(id + "/exports/gradescope.json");
          if (grade.points() < 0) {
            assertThat(file).doesNotExist();
          } else {
            assertThat(file).content().startsWith("{\n  \"score\": " + grade.points() + ".0,");
          }
        });
  }

  private void fillInGradebook(Desk desk) throws Exception {
    Path roster = folder.resolve("roster%d.csv".formatted(history.size()));
    Files.writeString(roster, "ID\n" + String.join("\n", IDS));
    Output output = command("gradebook", desk.out.toString(), roster.toString());
    assertThat(output.status()).as(output.combined()).isIn(0, 1);
    List<String> expected = new ArrayList<>(List.of("ID,Grade"));
    checkTables(desk)
        .forEach((id, grade) -> {
          if (grade.points() >= 0) {
            expected.add(id + "," + grade.points());
          }
        });
    assertThat(Files.readAllLines(Path.of(roster.toString().replace(".csv", "-graded.csv"))))
        .isEqualTo(expected);
    assertThat(output.status() == 0)
        .as(output.combined())
        .isEqualTo(expected.size() == 1 + IDS.size());
  }

  // ---- Checks

  /** Compares the table and each feedback page with the model, and returns the grades. */
  private SortedMap<String, Grade> checkTables(Desk desk) throws IOException {
    SortedMap<String, Grade> grades = new TreeMap<>();
    for (String line :
        Files.readAllLines(desk.out.resolve("grades.csv")).stream().skip(1).toList()) {
      List<String> cells = List.of(line.split(","));
      String id = cells.getFirst();
      Grade grade = new Grade(cells.get(1), (int) NumberUtils.toDouble(cells.get(2), -1));
      assertThat(grade).as(line).isIn(desk.model.possibleGrades(id, rules));
      assertThat(desk.out.resolve(id + "/feedback/index.html"))
          .content()
          .contains(
              grade.points() < 0
                  ? "No grade yet"
                  : "<b>%d of %d</b>".formatted(grade.points(), rules.total()));
      grades.put(id, grade);
      statuses.add(grade.status());
    }
    assertThat(grades.keySet()).isEqualTo(desk.model.ids());
    return grades;
  }

  private static void assertStatus(Output output, Map<String, Grade> grades) {
    int expected =
        grades.containsValue(Grade.INCOMPLETE) ? 3 : grades.containsValue(Grade.REVIEW) ? 1 : 0;
    assertThat(output.status()).as(output.combined()).isEqualTo(expected);
  }

  private Output command(String... arguments) throws Exception {
    return command(new ScriptedMachine(), arguments);
  }

  private Output command(ScriptedMachine machine, String... arguments) throws Exception {
    history.add(String.join(" ", arguments).replace(folder + "/", ""));
    return GradeCommand.runInProcess(machine, arguments);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
