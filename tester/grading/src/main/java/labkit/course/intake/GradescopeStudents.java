package labkit.course.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import labkit.TextFile;
import labkit.UsageException;
import labkit.grader.grades.StudentsFile.Student;
import org.apache.commons.lang3.StringUtils;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads the file in a Gradescope export that lists each submission's students. That file also holds
 * the autograder's output for every attempt and may not fit in memory, so this class follows the
 * parser's events instead of loading the document.
 */
final class GradescopeStudents {

  static final String FILE = "submission_metadata.yml";

  private static final Set<String> NULLS = Set.of("~", "null");

  private final Iterator<Event> events;
  private final Map<String, List<Student>> byFolder = new LinkedHashMap<>();

  private GradescopeStudents(Iterator<Event> events) {
    this.events = events;
  }

  /**
   * Returns the students by the name of their submission's folder. Throws if the file is damaged,
   * because the submissions would otherwise be graded under other IDs.
   */
  static Map<String, List<Student>> parse(InputStream file) throws IOException {
    Parse parser = new Parse(LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build());
    try {
      Iterable<Event> events = parser.parseReader(TextFile.open(file));
      return new GradescopeStudents(events.iterator()).readSubmissions();
    } catch (YamlEngineException | IllegalArgumentException e) {
      if (e.getCause() instanceof CharacterCodingException) {
        throw new TextFile.EncodingException(FILE);
      }
      throw new UsageException(
          "%s is not valid YAML (%s); export the submissions from Gradescope again"
              .formatted(FILE, describe(e)));
    }
  }

  private static String describe(RuntimeException e) {
    return e instanceof MarkedYamlEngineException marked && marked.getProblemMark().isPresent()
        ? "line %d: %s".formatted(marked.getProblemMark().get().getLine() + 1, marked.getProblem())
        : String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }

  private Map<String, List<Student>> readSubmissions() {
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent document) {
        forEachField(document, this::readSubmission);
      }
    }
    return byFolder;
  }

  /** Reads only {@code submitters}. Other fields name graders and past submitters. */
  private void readSubmission(String folder, Event submission) {
    forEachField(
        submission,
        (field, value) -> {
          if (field.equals("submitters") && value instanceof SequenceStartEvent) {
            for (Event item = events.next(); !isEnd(item); item = events.next()) {
              byFolder.computeIfAbsent(folder, _ -> new ArrayList<>()).add(readStudent(item));
            }
          } else {
            skip(value);
          }
        });
  }

  private Student readStudent(Event student) {
    Map<String, String> fields = new HashMap<>();
    forEachField(student, (field, value) -> fields.put(field, readText(value)));
    return new Student(
        fields.getOrDefault("name", ""),
        fields.getOrDefault("sid", ""),
        fields.getOrDefault("email", ""));
  }

  /** Passes each key of a mapping, and the first event of its value, which the action consumes. */
  private void forEachField(Event node, BiConsumer<String, Event> action) {
    if (!(node instanceof MappingStartEvent)) {
      skip(node);
      return;
    }
    for (Event key = events.next(); !isEnd(key); key = events.next()) {
      String name = StringUtils.stripStart(readText(key), ":"); // Ruby's symbols start with a colon
      action.accept(name, events.next());
    }
  }

  /** Keeps numbers as they are written, since a student number may start with zeros. */
  private String readText(Event node) {
    if (!(node instanceof ScalarEvent scalar)) {
      skip(node);
      return "";
    }
    if (scalar.getTag().orElse("").endsWith("binary")) {
      return new String(Base64.getMimeDecoder().decode(scalar.getValue()), UTF_8);
    }
    return scalar.isPlain() && NULLS.contains(scalar.getValue()) ? "" : scalar.getValue();
  }

  private void skip(Event node) {
    int depth = node instanceof CollectionStartEvent ? 1 : 0;
    while (depth > 0) {
      Event event = events.next();
      if (event instanceof CollectionStartEvent) {
        depth++;
      } else if (isEnd(event)) {
        depth--;
      }
    }
  }

  private static boolean isEnd(Event event) {
    return event instanceof CollectionEndEvent;
  }
}
