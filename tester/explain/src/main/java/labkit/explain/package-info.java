/**
 * Explains a verdict, and cannot change it. Workers find this module as a service, so editing it
 * needs no new version and keeps a class's stored runs.
 *
 * <p>Start with {@link labkit.explain.VerdictExplainer}. It fills a {@link
 * labkit.explain.ReportDraft}, with the help of {@link labkit.explain.DiagnosticReruns}.
 */
@NullMarked
package labkit.explain;

import org.jspecify.annotations.NullMarked;
