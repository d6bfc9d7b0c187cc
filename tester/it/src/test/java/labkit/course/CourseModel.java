package labkit.course;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the manual says that one results folder should show. It shares no code with the grader.
 *
 * <p>The course has a test worth 4 points, another worth what the plan says, and a check-off worth
 * 5. A student's uploads are numbered, and the even ones fail the second test.
 */
final class CourseModel {

  /** The plan, which both folders share. */
  record Rules(int points, int seeds, Set<String> waived, boolean hasCheckOff) {

    int total() {
      return 4 + points + (hasCheckOff ? 5 : 0);
    }
  }

  /** A status, and the points if there is a grade. */
  record Grade(String status, int points) {

    static final Grade REVIEW = new Grade("REVIEW", -1);
    static final Grade INCOMPLETE = new Grade("INCOMPLETE", -1);
  }

  /** Something that a member of staff did, knowing of some others. Equal only to itself. */
  private static final class Act {

    private final int points; // -1 withdraws a decision
    private final String situation;
    private final Set<Act> known;

    Act(int points, String situation, Set<Act> known) {
      this.points = points;
      this.situation = situation;
      this.known = Set.copyOf(known);
    }
  }

  private static final class Student {

    private final SortedSet<Integer> uploads = new TreeSet<>();
    private final Map<Integer, Integer> seedsByUpload = new HashMap<>();
    private final Set<Integer> partlyRun = new HashSet<>();
    private final Set<Act> decisions = new LinkedHashSet<>();
    private final Set<Act> checkOffs = new LinkedHashSet<>();
  }

  private final SortedMap<String, Student> students = new TreeMap<>();

  Set<String> ids() {
    return Set.copyOf(students.keySet());
  }

  private Student student(String id) {
    return students.computeIfAbsent(id, _ -> new Student());
  }

  // ---- What staff do

  void upload(String id, int number) {
    student(id).uploads.add(number);
  }

  void finishRuns(String id, Rules rules) {
    student(id).seedsByUpload.merge(student(id).uploads.getLast(), rules.seeds, Math::max);
  }

  /** The grader was killed at some point. */
  void beginRuns(String id) {
    student(id).partlyRun.add(student(id).uploads.getLast());
  }

  void decide(String id, int points, Rules rules) {
    Student student = student(id);
    student.decisions.add(new Act(points, situation(id, rules), student.decisions));
  }

  boolean hasDecision(String id) {
    return standing(student(id).decisions).stream().anyMatch(act -> act.points >= 0);
  }

  /** Returns whether the points are accepted. */
  boolean checkOff(String id, int points, boolean replaces) {
    Set<Act> acts = student(id).checkOffs;
    if (pointsOf(acts).equals(List.of(points))) {
      return true;
    }
    if (!replaces && acts.stream().anyMatch(act -> act.points == points)) {
      return false;
    }
    return acts.add(new Act(points, "", acts));
  }

  boolean lacksPoints(String id, Rules rules) {
    return rules.hasCheckOff && pointsOf(student(id).checkOffs).size() != 1;
  }

  void copyFrom(CourseModel other) {
    other.students.forEach((id, theirs) -> {
      Student own = student(id);
      own.uploads.addAll(theirs.uploads);
      theirs.seedsByUpload.forEach(
          (upload, seeds) -> own.seedsByUpload.merge(upload, seeds, Math::max));
      own.partlyRun.addAll(theirs.partlyRun);
      own.decisions.addAll(theirs.decisions);
      own.checkOffs.addAll(theirs.checkOffs);
    });
  }

  // ---- The grades

  boolean hasAllRuns(String id, Rules rules) {
    Student student = student(id);
    return student.seedsByUpload.getOrDefault(student.uploads.getLast(), 0) >= rules.seeds;
  }

  /** There are several only after a kill, or if decisions with the same points overlap. */
  Set<Grade> possibleGrades(String id, Rules rules) {
    Student student = student(id);
    Set<Grade> grades = new HashSet<>();
    if (!hasAllRuns(id, rules)) {
      grades.add(Grade.INCOMPLETE);
    }
    if (hasAllRuns(id, rules) || student.partlyRun.contains(student.uploads.getLast())) {
      grades.addAll(finishedGrades(id, rules));
    }
    return grades;
  }

  private List<Grade> finishedGrades(String id, Rules rules) {
    Student student = student(id);
    if (!hasDecision(id)) {
      return List.of(
          lacksPoints(id, rules) ? Grade.REVIEW : new Grade("GRADED", earned(id, rules)));
    }
    boolean disagree = pointsOf(student.decisions).size() > 1;
    return standing(student.decisions).stream()
        .map(act ->
            disagree || !act.situation.equals(situation(id, rules))
                ? Grade.REVIEW
                : new Grade("GRADED", act.points))
        .toList();
  }

  private int earned(String id, Rules rules) {
    Student student = student(id);
    boolean hasSecond = student.uploads.getLast() % 2 == 1 || rules.waived.contains(id);
    List<Integer> checkOff = pointsOf(student.checkOffs);
    return 4
        + (hasSecond ? rules.points : 0)
        + (rules.hasCheckOff && checkOff.size() == 1 ? checkOff.getFirst() : 0);
  }

  /** A decision holds while this stays the same. */
  private String situation(String id, Rules rules) {
    return student(id).uploads + " " + earned(id, rules) + " of " + rules.total();
  }

  private static List<Act> standing(Set<Act> acts) {
    return acts.stream()
        .filter(act -> acts.stream().noneMatch(it -> it.known.contains(act)))
        .toList();
  }

  private static List<Integer> pointsOf(Set<Act> acts) {
    return standing(acts).stream().map(act -> act.points).distinct().toList();
  }
}
