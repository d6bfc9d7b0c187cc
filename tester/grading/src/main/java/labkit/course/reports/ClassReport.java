package labkit.course.reports;

import freemarker.cache.ClassTemplateLoader;
import freemarker.core.HTMLOutputFormat;
import freemarker.template.Configuration;
import freemarker.template.DefaultObjectWrapper;
import freemarker.template.TemplateException;
import freemarker.template.TemplateExceptionHandler;
import freemarker.template.TemplateModel;
import freemarker.template.TemplateModelException;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import labkit.Adaptations;
import labkit.course.copies.Copies;
import labkit.course.results.AuditGaps;
import labkit.course.results.ClassResults;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.UnreachablePoints;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes the class report, {@code report.html}, and each student's feedback page, {@code
 * ID/feedback/index.html}, to the results folder.
 *
 * <p>Each template sees only its view object. Every string that it reads is made printable and
 * escaped as HTML, since it may come from a submission.
 */
public final class ClassReport {

  public static final String NAME = "report.html";

  private static final Configuration TEMPLATES = configureTemplates();

  private ClassReport() {}

  private static final class PrintableStrings extends DefaultObjectWrapper {
    PrintableStrings() {
      super(Configuration.VERSION_2_3_34);
    }

    @Override
    public TemplateModel wrap(@Nullable Object value) throws TemplateModelException {
      return super.wrap(
          value instanceof String text ? PlainText.sanitize(text, Integer.MAX_VALUE) : value);
    }
  }

  private static Configuration configureTemplates() {
    Configuration templates = new Configuration(Configuration.VERSION_2_3_34);
    // The root lies above this package so that templates can include the shared theme.
    templates.setTemplateLoader(new ClassTemplateLoader(ClassReport.class, "/labkit"));
    templates.setDefaultEncoding(StandardCharsets.UTF_8.name());
    templates.setObjectWrapper(new PrintableStrings());
    templates.setOutputFormat(HTMLOutputFormat.INSTANCE);
    templates.setAutoEscapingPolicy(Configuration.FORCE_AUTO_ESCAPING_POLICY);
    templates.setTemplateExceptionHandler(TemplateExceptionHandler.RETHROW_HANDLER);
    templates.setLogTemplateExceptions(false);
    templates.setLocale(Locale.ROOT);
    templates.setNumberFormat("0.##");
    return templates;
  }

  /** The report shows the notes, which are about waivers that match no submission. */
  public static void write(ClassResults all, TestList testList, List<String> waiverNotes)
      throws IOException {
    Path resultsFolder = all.resultsFolder();
    MissingParts missingParts = new MissingParts(all, testList);
    IOFunction<SubmissionResult, String> pages =
        feedback(all, testList, missingParts, UnaryOperator.identity());
    for (SubmissionResult result : all.results()) {
      Path folder = all.folder(result);
      new GraderFiles(folder)
          .write(folder.resolve(SubmissionLink.FEEDBACK_PAGE), pages.apply(result));
    }
    ClassView view =
        new ClassView(
            all,
            missingParts,
            AuditGaps.find(all, testList),
            waiverNotes,
            planProblems(all, testList),
            Copies.find(all, testList));
    new GraderFiles(resultsFolder).write(resultsFolder.resolve(NAME), render("report.ftlh", view));
  }

  /** None for a plan that this kit cannot score, such as one for another version's tests. */
  private static List<String> planProblems(ClassResults all, TestList testList) throws IOException {
    return PlanFile.tryRead(all.resultsFolder().resolve(PlanFile.NAME), testList)
        .map(plan -> new UnreachablePoints(plan, testList).problems())
        .orElse(List.of());
  }

  /** Renders the feedback pages that {@link #write} would store, with the selected replays. */
  public static IOFunction<SubmissionResult, String> feedback(
      ClassResults all, TestList testList, UnaryOperator<ReplaysFile> selection)
      throws IOException {
    return feedback(all, testList, new MissingParts(all, testList), selection);
  }

  private static IOFunction<SubmissionResult, String> feedback(
      ClassResults all,
      TestList testList,
      MissingParts missingParts,
      UnaryOperator<ReplaysFile> selection)
      throws IOException {
    Set<String> withheld =
        testList.withheldBy(Adaptations.read(all.resultsFolder().resolve(PlanFile.NAME)));
    // Read first, so that a damaged file stops the command before it has written any page.
    Map<String, FeedbackView> views = new HashMap<>();
    for (SubmissionResult result : all.results()) {
      ReplaysFile replays = selection.apply(ReplaysFile.read(all.folder(result), result));
      views.put(
          result.id(),
          new FeedbackView(result, all.readAboutFile(result), missingParts, replays, withheld));
    }
    return result -> render("feedback.ftlh", Objects.requireNonNull(views.get(result.id())));
  }

  private static String render(String template, Object view) throws IOException {
    StringWriter page = new StringWriter();
    try {
      TEMPLATES.getTemplate("course/reports/" + template).process(Map.of("view", view), page);
    } catch (TemplateException e) {
      throw new IllegalStateException("the template " + template + " does not match its data", e);
    }
    return page.toString();
  }
}
