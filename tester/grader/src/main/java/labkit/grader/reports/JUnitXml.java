package labkit.grader.reports;

import java.io.StringWriter;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.TestResult;

/**
 * Writes the tests of a submission as a JUnit report with one suite. A test case is a test with all
 * its seeds.
 */
final class JUnitXml {

  private static final int MOST_CHARACTERS = 2000;

  private final XMLStreamWriter out;

  private JUnitXml(XMLStreamWriter out) {
    this.out = out;
  }

  static String of(SubmissionResult result) {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter out = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
      new JUnitXml(out).write(result);
      out.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("cannot write XML to a string", e);
    }
    return text + "\n";
  }

  private void write(SubmissionResult result) throws XMLStreamException {
    // All tests may have passed although there is no mark.
    boolean hasStatusCase =
        result.tests().isEmpty() || result.status() != SubmissionResult.Status.GRADED;
    long passed = result.tests().stream().filter(TestResult::hasPassed).count();
    long failed = result.tests().stream().filter(test -> test.failed() > 0).count();
    long undecided = result.tests().size() - passed - failed;
    out.writeStartDocument("UTF-8", "1.0");
    out.writeStartElement("testsuites");
    out.writeStartElement("testsuite");
    attribute("name", result.id());
    attribute("tests", result.tests().size() + (hasStatusCase ? 1 : 0));
    attribute("failures", failed);
    attribute("errors", undecided + (hasStatusCase && !isFine(result) ? 1 : 0));
    attribute("skipped", 0);
    attribute("time", seconds(result.cost().cpuSeconds()));
    for (TestResult test : result.tests()) {
      boolean hasFailed = test.failed() > 0;
      String outcome = FeedbackText.outcome(test); // also tells how many runs are undecided
      begin(test.part(), test.name());
      if (!test.hasPassed()) {
        problem(
            hasFailed ? "failure" : "error",
            hasFailed ? test.failures().getFirst().kind() : "undecided",
            outcome,
            FeedbackText.test(test, MOST_CHARACTERS));
      }
      out.writeEndElement();
    }
    if (hasStatusCase) {
      begin("submission", result.status().name());
      if (!isFine(result)) {
        String status = FeedbackText.status(result);
        problem("error", result.status().name(), status.lines().findFirst().orElse(""), status);
      }
      out.writeEndElement();
    }
    out.writeEndElement();
    out.writeEndElement();
    out.writeEndDocument();
  }

  private void begin(String group, String name) throws XMLStreamException {
    out.writeStartElement("testcase");
    attribute("classname", group);
    attribute("name", name);
    attribute("time", seconds(0));
  }

  private static boolean isFine(SubmissionResult result) {
    return result.status() == SubmissionResult.Status.GRADED && result.of() == 0;
  }

  private void problem(String element, String type, String message, String text)
      throws XMLStreamException {
    out.writeStartElement(element);
    attribute("type", type);
    attribute("message", message);
    out.writeCharacters(PlainText.of(text, Integer.MAX_VALUE));
    out.writeEndElement();
  }

  private void attribute(String name, Object value) throws XMLStreamException {
    out.writeAttribute(name, PlainText.line(value.toString(), MOST_CHARACTERS));
  }

  private static String seconds(double seconds) {
    return String.format(Locale.ROOT, "%.3f", seconds);
  }
}
