#include "runtime/nodefeatures.h"

#include "base/try.h"
#include "platform/cluster/eventbus.h"
#include "platform/cluster/nodemembership.h"
#include "platform/http/directroutes.h"
#include "runtime/features.h"
#include "runtime/workergraph.h"

namespace mdash {
namespace {

template<class Part>
void addSettingsCheck(std::vector<Result<void> (*)(const Settings &)> &checks)
{
    if constexpr (std::is_base_of_v<ChecksSettings, Part>)
        checks.push_back(&Part::check);
    else
        static_assert(!requires { &Part::check; }, "a part with check() must derive from ChecksSettings");
}

template<class Part>
void addJobs(std::vector<PeriodicJob> &all, NodeBase &node)
{
    if constexpr (std::is_base_of_v<HasJobs, Part>)
        std::ranges::move(Part::jobs(node), std::back_inserter(all));
    else
        static_assert(!requires { &Part::jobs; }, "a part with jobs() must derive from HasJobs");
}

/// Such as "LicenceWorker".
template<class Part>
std::string nameOfPart()
{
    return QString::fromLatin1(QMetaType::fromType<Part *>().name()).section(u':', -1).chopped(1).toStdString();
}

} // namespace

Result<void> NodeFeatures::check(const Settings &settings)
{
    std::vector<Result<void> (*)(const Settings &)> checks;
    const auto add = [&]<class Part>(std::type_identity<Part>) { addSettingsCheck<Part>(checks); };
    NodeFeatureParts::eachType(add);
    WorkerFeatureParts::eachType(add);
    for (const auto checkPart : checks)
        TRY(checkPart(settings));
    return {};
}

std::vector<PeriodicJob> NodeFeatures::jobs(NodeBase &node)
{
    std::vector<PeriodicJob> all;
    const auto add = [&]<class Part>(std::type_identity<Part>) { addJobs<Part>(all, node); };
    NodeFeatureParts::eachType(add);
    WorkerFeatureParts::eachType(add);
    return all;
}

NodeFeatures::NodeFeatures(NodeBase &node) : m_parts(std::make_unique<NodeFeatureParts>(node, noParts)), m_hooks(m_parts->all<NodePart>())
{
    if (node.outage.isOnCopy())
        std::erase_if(m_hooks, std::not_fn(&NodePart::runsOnCopy));
}

NodeFeatures::~NodeFeatures()
{
    stop();
}

void NodeFeatures::declare(DirectRoutes &routes)
{
    for (NodePart *part : m_hooks)
        part->declare(routes);
}

void NodeFeatures::onNewDatabase()
{
    for (NodePart *part : m_hooks)
        part->onNewDatabase();
}

Result<void> NodeFeatures::onSchema(Database &database)
{
    for (NodePart *part : m_hooks)
        TRY(part->onSchema(database));
    return {};
}

void NodeFeatures::follow(EventBus &bus)
{
    for (NodePart *part : m_hooks)
        part->follow(bus);
}

void NodeFeatures::attach(WorkerPool &workers)
{
    m_parts->each([&workers]<class Part>(NodePartWithWorker<Part> &part) {
        part.attach([&workers](std::function<void(Part &)> job) {
            static const WorkLabelPtr label = makeLabel({.object = nameOfPart<Part>()});
            const auto step = [job = std::move(job)](Worker &worker) {
                job(static_cast<WorkerGraph &>(worker.graph<HandlerContext>()).parts().template get<Part>());
            };
            return contained(label, [&] { return Result<bool>(workers.post(step)); }).value_or(false);
        });
    });
}

Result<void> NodeFeatures::start()
{
    m_isStarted = true;
    for (NodePart *part : m_hooks)
        TRY(part->start());
    return {};
}

void NodeFeatures::stop()
{
    if (std::exchange(m_isStarted, false))
        std::for_each(m_hooks.rbegin(), m_hooks.rend(), std::mem_fn(&NodePart::stop));
}

void NodeFeatures::forget()
{
    for (NodePart *part : m_hooks)
        part->forget();
}

void NodeFeatures::tick()
{
    for (NodePart *part : m_hooks)
        part->tick();
}

void NodeFeatures::onPoll(const NodeLook &snapshot)
{
    for (NodePart *part : m_hooks)
        part->onPoll(snapshot);
}

void NodeFeatures::report(JsonWriter &heartbeat)
{
    for (const NodePart *part : m_hooks)
        part->report(heartbeat);
}

std::vector<MustMatch> NodeFeatures::mustMatch()
{
    std::vector<MustMatch> all;
    for (const NodePart *part : m_hooks)
        std::ranges::move(part->mustMatch(), std::back_inserter(all));
    return all;
}

bool NodeFeatures::isBusy()
{
    return std::ranges::any_of(m_hooks, &NodePart::isBusy);
}

} // namespace mdash
