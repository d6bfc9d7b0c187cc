package labkit.handout;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import labkit.KitVersion;
import labkit.UsageException;
import labkit.handout.Course.Assignment;
import labkit.handout.Course.PublishedPlan;
import labkit.handout.git.KitCheckout;

/**
 * Keeps a checkout that is behind from undoing what has been published. Each check throws a {@link
 * UsageException} that says what to fetch, unless the request overrides it.
 */
record UndoCheck(
    StudentRepository repository, CoursePlans plans, HandoutRequest request, SeenRevisions seen) {

  /** Returns what the next record says about this kit. */
  CourseRecord.Kit requireCurrentKit(CourseRecord published) throws IOException {
    KitCheckout checkout = SourceFiles.ofKit(plans.assignments().workingFolder());
    KitCheckout.State state = checkout.state();
    CourseRecord.Kit last = published.kit();
    if (last == null) {
      return new CourseRecord.Kit(KitVersion.number(), Revision.after(null, state.hash()), state);
    }
    Optional<String> missing =
        Version.parse(last.version()).compareTo(Version.parse(KitVersion.number())) > 0
            ? Optional.of("version %s of the kit".formatted(last.version()))
            : checkout.findMissing(last.state(), seen.contains(last.revision()));
    boolean hasGoneBack = // by git stash, say, whereas git revert makes a new commit
        !state.hash().equals(last.state().hash())
            && Objects.equals(state.commit(), last.state().commit())
            && repository.hasEverHad(state.hash());
    if (hasGoneBack) {
      missing = missing.or(() -> Optional.of("the latest change to the kit"));
    }
    if (missing.isPresent() && !request.isOverriding(HandoutRequest.KIT)) {
      throw new UsageException(
          "REPO: this checkout lacks %s, which students already have; get it from %s, or add OVERRIDE=kit to replace it"
              .formatted(missing.get(), repository.lastPublisher()));
    }
    // The same files need no new record, unless they have been committed since.
    boolean isSame =
        state.hash().equals(last.state().hash())
            && state.edits().size() >= last.state().edits().size();
    return isSame
        ? last
        : new CourseRecord.Kit(
            KitVersion.number(), Revision.after(last.revision(), state.hash()), state);
  }

  void requireCurrentPlan(CourseUpdate update) throws IOException {
    PublishedPlan next = update.assignment().plan();
    if (next == null || request.isOverriding(HandoutRequest.PLAN)) {
      return;
    }
    for (PublishedPlan old : update.replacedPlans()) {
      boolean hasHadIt = seen.contains(old.revision()) || plans.has(old.revision());
      if (!hasHadIt || repository.hasEverHad(next.revision().hash())) {
        throw new UsageException(
            "REPO: %s may be older than the plan that students have; copy %s from %s, or add OVERRIDE=plan to replace it"
                .formatted(next.file(), old.file(), repository.publisherOf(old.revision())));
      }
    }
  }

  void requireCurrentIntro(Course published) throws IOException {
    Optional<String> intro = request.intro().map(CourseIntro::markdown);
    if (intro.isPresent()
        && published.intro() != null
        && !intro.get().equals(published.intro())
        && !request.isOverriding(HandoutRequest.INTRO)
        && repository.hasEverHad(CourseRecord.quote(intro.get()))) {
      throw new UsageException(
          "INTRO: students have had this introduction, and then got a newer one; leave out INTRO to keep that, or add OVERRIDE=intro to go back");
    }
  }

  /**
   * Lets this checkout publish edits of what it has now. A plan that came from the repository does
   * not count, because no file here descends from it.
   */
  void allowLaterEdits(CourseUpdate update, CourseRecord.Kit kit) throws IOException {
    List<Revision> revisions = new ArrayList<>(List.of(kit.revision()));
    boolean isPlanHere = update.chosenPlan().flatMap(ChosenPlan::file).isPresent();
    for (Assignment assignment : update.course().assignments()) {
      PublishedPlan plan = assignment.plan();
      if (plan != null
          && (plans.has(plan.revision())
              || (isPlanHere && assignment.equals(update.assignment())))) {
        revisions.add(plan.revision());
      }
    }
    seen.addAll(revisions);
  }
}
