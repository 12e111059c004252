#include "platform/storage/migrationplan.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

struct Recorded
{
    SchemaState state;
    std::vector<RecordedStep> steps;
};

/// Nothing on an empty database.
Result<Recorded> readRecorded(Database &database)
{
    SchemaStore store(database);
    const auto exists = store.exists();
    if (!exists)
        return tl::unexpected(exists.error());
    if (!*exists)
        return Recorded{};
    const auto state = store.state();
    if (!state)
        return tl::unexpected(state.error());
    return store.steps().map([&](const std::vector<RecordedStep> &steps) { return Recorded{*state, steps}; });
}

const RecordedStep *find(const std::vector<RecordedStep> &recorded, const MigrationStep &step)
{
    const auto found = std::find_if(recorded.begin(), recorded.end(), [&](const RecordedStep &row) {
        return row.release == step.release && row.step == step.step && row.phase == phaseName(step.phase);
    });
    return found == recorded.end() ? nullptr : &*found;
}

} // namespace

int contractedBefore(int release, MigrationPhase phase)
{
    return phase == MigrationPhase::Contract ? release : release - 1;
}

Result<MigrationPlan> planMigration(Database &database, const std::vector<MigrationStep> &steps, int release, MigrationPhase until)
{
    const auto recorded = readRecorded(database);
    if (!recorded)
        return tl::unexpected(recorded.error());
    if (recorded->state.contracted > release)
        return fail(ErrorCode::PreconditionFailed,
                    u"the database was migrated to release %1, which release %2 cannot use; install release %1 or later"_s.arg(
                        QString::number(recorded->state.contracted), QString::number(release)));
    MigrationPlan plan;
    plan.state = recorded->state;
    for (const MigrationStep &step : steps) {
        if (std::pair(step.release, step.phase) > std::pair(release, until))
            break;
        const RecordedStep *row = find(recorded->steps, step);
        if (row && row->checksum != step.checksum)
            return fail(ErrorCode::PreconditionFailed,
                        u"migration %1 differs from the one applied to this database (checksum %2 in this program, %3 in the "
                        "database); use the release that created the database, or a later one"_s.arg(
                            step.fileName(), step.checksum.left(12), row->checksum.left(12)));
        if (row && row->done)
            ++plan.done;
        else
            plan.pending.push_back({step, row ? static_cast<qsizetype>(row->statements) : 0, row != nullptr});
    }
    const bool isLast = plan.pending.empty();
    plan.needsContracted = isLast ? contractedBefore(release, until)
                                  : contractedBefore(plan.pending.front().step.release, plan.pending.front().step.phase);
    plan.isComplete = isLast && plan.state.expanded >= release && plan.state.contracted >= plan.needsContracted;
    return plan;
}

} // namespace mdash
