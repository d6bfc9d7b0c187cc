package labkit.grader.reports;

import freemarker.cache.ClassTemplateLoader;
import freemarker.core.HTMLOutputFormat;
import freemarker.ext.beans.BeansWrapper;
import freemarker.template.Configuration;
import freemarker.template.TemplateException;
import freemarker.template.TemplateExceptionHandler;
import freemarker.template.TemplateHashModel;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.SubmissionResult;

/**
 * Writes the page of a class, {@code OUT/report.html}, and the feedback for each student, {@code
 * OUT/ID/feedback/}. The templates show each text of a result through {@link PlainText}, which they
 * know as {@code plain}, or through {@link FeedbackText}, which they know as {@code words}.
 */
public final class ClassReport {

  public static final String NAME = "report.html";

  private static final Configuration TEMPLATES = templates();

  private ClassReport() {}

  /** The HTML output format escapes all values. */
  private static Configuration templates() {
    Configuration templates = new Configuration(Configuration.VERSION_2_3_34);
    templates.setTemplateLoader(new ClassTemplateLoader(ClassReport.class, ""));
    templates.setDefaultEncoding(StandardCharsets.UTF_8.name());
    templates.setOutputFormat(HTMLOutputFormat.INSTANCE);
    templates.setAutoEscapingPolicy(Configuration.FORCE_AUTO_ESCAPING_POLICY);
    templates.setTemplateExceptionHandler(TemplateExceptionHandler.RETHROW_HANDLER);
    templates.setLogTemplateExceptions(false);
    templates.setLocale(Locale.ROOT);
    templates.setNumberFormat("0.##");
    return templates;
  }

  public static void write(Path out) throws IOException {
    ClassResults all = ClassResults.read(out);
    ClassView view = new ClassView(all);
    for (SubmissionResult result : all.results()) {
      Path file = all.folder(result).resolve("feedback").resolve("index.html");
      write(file, "feedback.ftlh", view.feedback(result));
    }
    write(out.resolve(NAME), "report.ftlh", Map.of("it", view));
  }

  private static void write(Path file, String template, Map<String, Object> data)
      throws IOException {
    StringWriter page = new StringWriter();
    try {
      TemplateHashModel classes = ((BeansWrapper) TEMPLATES.getObjectWrapper()).getStaticModels();
      Map<String, Object> names = new HashMap<>(data);
      names.put("plain", classes.get(PlainText.class.getName()));
      names.put("words", classes.get(FeedbackText.class.getName()));
      TEMPLATES.getTemplate(template).process(names, page);
    } catch (TemplateException e) {
      throw new IllegalStateException("the template " + template + " does not match its data", e);
    }
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.writeString(file, page.toString());
  }
}
