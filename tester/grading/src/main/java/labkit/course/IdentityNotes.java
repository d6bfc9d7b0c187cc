package labkit.course;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;

/** Points out what file names cannot settle: whether two rows are really two students. */
record IdentityNotes(ResultsFolder resultsFolder) {

  /** A note for each set of rows that may be one student's, if it includes one of these IDs. */
  List<String> possibleDuplicates(Collection<String> ids) throws IOException {
    Map<String, Set<String>> bySpelling = new TreeMap<>();
    Map<String, Set<String>> byStudent = new TreeMap<>();
    for (String id : resultsFolder.ids()) {
      bySpelling.computeIfAbsent(id.toLowerCase(Locale.ROOT), _ -> new TreeSet<>()).add(id);
      for (Student student : StudentsFile.read(resultsFolder.submissionFolder(id)).students()) {
        if (student.isIdentified()) {
          String key = student.email().isEmpty() ? student.number() : student.email();
          byStudent.computeIfAbsent(key, _ -> new TreeSet<>()).add(id);
        }
      }
    }
    List<String> notes = new ArrayList<>();
    notes.addAll(describe(bySpelling.values(), ids, "differ only in case"));
    notes.addAll(
        describe(byStudent.values(), ids, "have the same student number or email address"));
    return notes;
  }

  private static List<String> describe(
      Collection<Set<String>> groups, Collection<String> ids, String likeness) {
    return groups.stream()
        .filter(rows -> rows.size() > 1 && !Collections.disjoint(rows, ids))
        .distinct()
        .map(rows ->
            "note: %s %s, but are graded separately; check whether they are the same student"
                .formatted(String.join(" and ", rows), likeness))
        .toList();
  }
}
