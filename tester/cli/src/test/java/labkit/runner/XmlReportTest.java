package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.dom.DOMSource;
import javax.xml.validation.SchemaFactory;
import javax.xml.xpath.XPathFactory;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** The report is always valid, and uses the same names as JUnit's own writer. */
class XmlReportTest {

  private static final Path SCHEMA =
      Path.of("tester/cli/src/test/resources/labkit/runner/report.xsd");

  @TempDir private Path folder;

  @Test
  void namesTestsAndSuitesAsJUnitDoes() throws Exception {
    begin("TestBasic4A").setResult("TestBasic4A", result(TaskResult.Kind.PASSED, null, null));

    Element suite = report().getDocumentElement();
    assertThat(suite.getAttribute("name")).isEqualTo("JUnit Jupiter");
    assertThat(suite.getAttribute("hostname")).isNotEmpty();
    assertThat(suite.getAttribute("timestamp")).matches("[0-9-]{10}T[0-9:]{8}");
    assertThat(test(0).getAttribute("name")).isEqualTo("TestBasic4A()");
    assertThat(test(0).getAttribute("classname")).isEqualTo("rsm.RsmTest");
    assertThat(test(0).hasChildNodes()).isFalse();
  }

  @Test
  void recordsTheSeed() throws Exception {
    begin("TestBasic4A");

    assertThat(
            XPathFactory.newInstance()
                .newXPath()
                .evaluate("//property[@name='lab.seed']/@value", report()))
        .isEqualTo("42");
  }

  @Test
  void distinguishesAssertionsFromExceptions() throws Exception {
    XmlReport report = begin("TestA", "TestB", "TestC", "TestD", "TestE", "TestF");
    report.setResult("TestA", failed(TaskResult.Kind.FAILED, Failure.Kind.ASSERTION));
    report.setResult("TestB", failed(TaskResult.Kind.FAILED, Failure.Kind.PANIC));
    report.setResult("TestC", failed(TaskResult.Kind.WORKER_EXITED, Failure.Kind.PANIC));
    report.setResult("TestD", result(TaskResult.Kind.SKIPPED, "not yet", null));
    report.testStarted(new RunList.Run("TestE", 42));

    assertThat(problem(0)).isEqualTo("failure assertion: wrong");
    assertThat(problem(1)).isEqualTo("error panic: panic: wrong");
    assertThat(problem(2)).isEqualTo("error panic: panic: wrong");
    assertThat(problem(3)).isEqualTo("skipped : not yet");
    assertThat(problem(4)).startsWith("error stopped: ");
    assertThat(problem(5)).isEqualTo("skipped : not run");
    Element suite = report().getDocumentElement();
    assertThat(suite.getAttribute("failures")).isEqualTo("1");
    assertThat(suite.getAttribute("errors")).isEqualTo("3");
    assertThat(suite.getAttribute("skipped")).isEqualTo("2");
  }

  @Test
  void keepsMarkupAsTextAndReplacesWhatXmlCannotHold() throws Exception {
    String text = "<a b=\"&\">]]> \uD83D\uDE00 ";
    Failure failure = Failure.of(Failure.Kind.ASSERTION, text + "\u0000\u001b\uD83D");
    begin("TestA").setResult("TestA", result(TaskResult.Kind.FAILED, null, failure));

    assertThat(problem(0)).startsWith("failure assertion: " + text).doesNotContain("\u001b");
    assertThat(((Element) test(0).getFirstChild()).getAttribute("message")).startsWith(text);
  }

  @Test
  void usesDefaultFilePermissions() throws Exception {
    begin("TestBasic4A");

    assertThat(Files.getPosixFilePermissions(folder.resolve("report.xml")))
        .isEqualTo(Files.getPosixFilePermissions(Files.createFile(folder.resolve("other"))));
  }

  private XmlReport begin(String... names) {
    List<TestMethod> tests =
        List.of(names).stream().map(name -> new TestMethod("", name, null)).toList();
    Suite suite = new Suite("rsm.RsmTest", tests, tests, List.of());
    return new XmlReport(folder.resolve("report.xml"), suite, 42);
  }

  private static TaskResult failed(TaskResult.Kind how, Failure.Kind why) {
    return result(how, null, Failure.of(why, "wrong"));
  }

  private static TaskResult result(
      TaskResult.Kind kind, @Nullable String skipped, @Nullable Failure failure) {
    return TaskResult.of(1, kind, skipped, failure, 5);
  }

  private Element test(int number) throws Exception {
    return (Element) report().getElementsByTagName("testcase").item(number);
  }

  /** The element below a test, its type and its text. */
  private String problem(int number) throws Exception {
    Element problem = (Element) test(number).getFirstChild();
    return problem.getTagName()
        + " "
        + problem.getAttribute("type")
        + ": "
        + problem.getTextContent();
  }

  private Document report() throws IOException, ParserConfigurationException, SAXException {
    Document document =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(folder.resolve("report.xml").toFile());
    SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI)
        .newSchema(SCHEMA.toFile())
        .newValidator()
        .validate(new DOMSource(document));
    return document;
  }
}
