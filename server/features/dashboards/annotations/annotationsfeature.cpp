#include "features/dashboards/annotations/annotationsfeature.h"

#include "base/duration.h"
#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QStringList annotationSections()
{
    return {u"annotations.api"_s, u"annotations.dashboard"_s};
}

/// The keys are read as strings, because Grafana's configuration files list them without a value.
Result<AnnotationRetention> annotationRetentionOf(const Settings &settings, const QString &section)
{
    const QString age = settings.text(section, u"max_age"_s), count = settings.text(section, u"max_annotations_to_keep"_s);
    const auto duration = age.isEmpty() ? Millis() : parseDuration(age.toStdString());
    if (!duration)
        return fail(ErrorCode::InvalidInput, u"[%1] max_age: %2"_s.arg(section, duration.error().detail));
    bool isNumber = true;
    const qint64 limit = count.isEmpty() ? 0 : count.toLongLong(&isNumber);
    if (!isNumber || limit < 0)
        return fail(ErrorCode::InvalidInput,
                    u"[%1] max_annotations_to_keep is \"%2\": expected a whole number of 0 or more"_s.arg(section, count));
    return AnnotationRetention{section == "annotations.dashboard"_L1, duration->count(), limit};
}

} // namespace

Result<void> AnnotationsWorker::check(const Settings &settings)
{
    for (const QString &section : annotationSections())
        TRY(annotationRetentionOf(settings, section));
    return {};
}

std::vector<PeriodicJob> AnnotationsWorker::jobs(NodeBase &node)
{
    std::vector<PeriodicJob> all;
    for (const QString &section : annotationSections()) {
        const AnnotationRetention retention = annotationRetentionOf(*node.settings, section).value_or(AnnotationRetention());
        const auto prune = [retention](Database &database) { return AnnotationsStore(database).prune(retention, Jobs::batchRows); };
        if (retention.ageMs > 0 || retention.count > 0)
            all.push_back(guardedJob(QString(section).replace(u'.', u'-'), std::chrono::minutes(10), prune));
    }
    return all;
}

} // namespace mdash
