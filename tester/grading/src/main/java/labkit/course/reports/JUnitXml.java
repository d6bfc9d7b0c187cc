package labkit.course.reports;

import static labkit.course.reports.FeedbackText.MAX_MESSAGE_LENGTH;

import java.io.StringWriter;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestResult;

/** Formats a submission's result as a JUnit suite. A test case covers all runs of one test. */
record JUnitXml(XMLStreamWriter out) {

  static String format(SubmissionResult result, ReplaysFile replays) {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter out = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
      new JUnitXml(out).write(result, replays);
      out.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("cannot write XML to a string", e);
    }
    return text + "\n";
  }

  private void write(SubmissionResult result, ReplaysFile replays) throws XMLStreamException {
    // An extra test case reports the status: a submission can pass every test yet have no grade.
    boolean isGraded = result.status() == Status.GRADED;
    boolean hasStatusCase = result.tests().isEmpty() || !isGraded;
    boolean hasNothingToGrade = isGraded && result.maxPoints() == 0;
    long passed = result.tests().stream().filter(TestResult::hasPassed).count();
    long failed = result.tests().stream().filter(test -> test.failed() > 0).count();
    // Tests with no failed run, but with seeds that have not run.
    long undecided = result.tests().size() - passed - failed;
    out.writeStartDocument("UTF-8", "1.0");
    out.writeStartElement("testsuites");
    out.writeStartElement("testsuite");
    writeAttribute("name", result.id());
    writeAttribute("tests", result.tests().size() + (hasStatusCase ? 1 : 0));
    writeAttribute("failures", failed);
    writeAttribute("errors", undecided + (hasStatusCase && !hasNothingToGrade ? 1 : 0));
    writeAttribute("skipped", 0);
    writeAttribute("time", seconds(result.cost().cpuSeconds()));
    for (TestResult test : result.tests()) {
      boolean hasFailed = test.failed() > 0;
      startTestCase(test.part(), test.name());
      if (!test.hasPassed()) {
        writeProblem(
            hasFailed ? "failure" : "error",
            hasFailed ? test.failures().getFirst().kind() : "undecided",
            FeedbackText.describeOutcome(test), // mentions any runs that are still missing
            FeedbackText.describeDetails(result, test, replays, MAX_MESSAGE_LENGTH));
      }
      out.writeEndElement();
    }
    if (hasStatusCase) {
      startTestCase("submission", result.status().name());
      if (!hasNothingToGrade) {
        String status = FeedbackText.describeStatus(result);
        writeProblem(
            "error", result.status().name(), status.lines().findFirst().orElse(""), status);
      }
      out.writeEndElement();
    }
    out.writeEndDocument(); // also closes the suite
  }

  private void startTestCase(String className, String name) throws XMLStreamException {
    out.writeStartElement("testcase");
    writeAttribute("classname", className);
    writeAttribute("name", name);
    writeAttribute("time", seconds(0));
  }

  private void writeProblem(String element, String type, String message, String text)
      throws XMLStreamException {
    out.writeStartElement(element);
    writeAttribute("type", type);
    writeAttribute("message", message);
    out.writeCharacters(PlainText.sanitize(text, Integer.MAX_VALUE));
    out.writeEndElement();
  }

  private void writeAttribute(String name, Object value) throws XMLStreamException {
    out.writeAttribute(name, PlainText.sanitizeLine(value.toString(), MAX_MESSAGE_LENGTH));
  }

  private static String seconds(double seconds) {
    return String.format(Locale.ROOT, "%.3f", seconds);
  }
}
