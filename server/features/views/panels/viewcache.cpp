#include "features/views/panels/viewcache.h"

#include "features/views/panels/answers.h"

#include <QCryptographicHash>

#include <algorithm>
#include <bit>
#include <set>

namespace mdash {
namespace {

constexpr std::size_t maxCachedViewSize = 2u << 20;

void appendKeyPart(std::string &key, qint64 number)
{
    key.append(reinterpret_cast<const char *>(&number), sizeof number);
}

void appendKeyPart(std::string &key, const std::string &text)
{
    appendKeyPart(key, std::ssize(text));
    key += text;
}

void appendKeyPart(std::string &key, const std::vector<std::string> &texts)
{
    appendKeyPart(key, std::ssize(texts));
    for (const std::string &text : texts)
        appendKeyPart(key, text);
}

std::string hashedKey(const std::string &key)
{
    return QCryptographicHash::hash(QByteArrayView(key), QCryptographicHash::Blake2b_256).toStdString();
}

/// Texts are prefixed by their length, so different values never give the same key. A loop needs its count in front.
void appendKeyParts(std::string &key, const auto &...parts)
{
    (appendKeyPart(key, parts), ...);
}

void appendRequestKey(std::string &key, const ViewRequest &request)
{
    appendKeyParts(key, request.from, request.to, request.timezone, request.browserZone, request.weekStart, request.compareWith,
                   request.rounded, request.reveal, request.revealedClone.value_or(-1), request.everyTab, request.everyRow,
                   std::ssize(request.variables), std::ssize(request.openRows), std::ssize(request.tabs), request.changedVariables,
                   request.hasTimeChanged);
    for (const auto &[name, values] : request.variables)
        appendKeyParts(key, name, values);
    for (const auto &[row, isOpen] : request.openRows)
        appendKeyParts(key, row, isOpen);
    for (const auto &[parameter, slug] : request.tabs)
        appendKeyParts(key, parameter, slug);
    appendKeyParts(key, std::ssize(request.openRowClones), std::ssize(request.annotationSwitches));
    for (const auto &[clone, isOpen] : request.openRowClones)
        appendKeyParts(key, clone.first, clone.second, isOpen);
    for (const auto &[query, isOn] : request.annotationSwitches)
        appendKeyParts(key, query, isOn);
}

std::string viewKeyOf(const ViewSubject &subject, const DataSourceList &sources)
{
    std::string key;
    key.reserve(512);
    appendKeyParts(key, subject.dashboard->serial, subject.caller.orgId.value, subject.orgName.toStdString(), subject.mayQuery,
                   subject.stored.canEdit, subject.terms.isForVisitor, std::ssize(sources.all()), std::ssize(subject.missingSources));
    for (const DataSourceEntry &source : sources.all())
        appendKeyParts(key, source.id, source.version, source.isDefault);
    for (const MissingSource &missing : subject.missingSources)
        appendKeyParts(key, missing.name, missing.type, missing.uid, missing.isChosen);
    appendRequestKey(key, subject.request);
    return hashedKey(key);
}

/// Empty while the database is unavailable, and for links to dashboards, which depend on the caller's permissions.
std::string headKeyOf(std::string key, const ViewSubject &subject)
{
    const ViewRequest &request = subject.request;
    const StoredDashboard &stored = subject.stored;
    const auto listsDashboards = [](const LinkModel &link) { return link.kind != LinkModel::Kind::Url; };
    if (!request.panelsOnly && (stored.staleFor || std::ranges::any_of(subject.dashboard->model->links, listsDashboards)))
        return {};
    const auto [width, height] = request.window.value_or(std::pair(0.0, 0.0));
    appendKeyParts(key, request.panelsOnly, request.panels.has_value(), std::bit_cast<qint64>(width), std::bit_cast<qint64>(height),
                   subject.terms.showsAnnotations, stored.isStarred, stored.folderUid, stored.folderTitle);
    return key;
}

TimePoint nextMultipleAfter(TimePoint time, Millis step)
{
    return time - time.time_since_epoch() % step + step;
}

std::size_t sizeOfHead(const CachedHead &head)
{
    std::size_t bytes = head.beforeRange.size() + head.afterRange->text().size() + head.panels.size() * sizeof(WantedPanel);
    for (const auto &[name, variable] : head.variables.variables()) {
        for (const std::string &value : variable->values)
            bytes += 2 * (sizeof(std::string) + value.size()); // with its text
        for (const std::string &properties : variable->properties)
            bytes += sizeof(std::string) + properties.size();
    }
    for (const AnnotationItem &item : head.annotations)
        bytes += sizeof item + item.title.size() + item.text.size();
    return bytes;
}

/// Stored annotations are read for each request, because they depend on permissions and must appear as soon as they are added.
std::string annotationsLineOf(const CachedHead &head, const ViewSubject &subject, PanelSources &sources)
{
    if (!subject.terms.showsAnnotations)
        return {};
    Scope scope(&head.variables);
    const auto isPlain = [](const AnnotationModel &query) {
        return !query.model["tags"].exists() && query.model["target"]["tags"].elements().empty();
    };
    if (!std::ranges::all_of(subject.dashboard->model->annotations, isPlain)) // only tags can name a variable
        setBuiltIns(scope, builtInsOf(subject));
    std::vector<Notice> notices;
    auto stored = sources.storedAnnotations(subject, scope, notices);
    if (!stored)
        return annotationsLine(head.annotations, {annotationsFailedNotice()});
    std::vector<AnnotationItem> &items = *stored;
    items.insert(items.end(), head.annotations.begin(), head.annotations.end());
    return items.empty() && !head.hasAnnotationQueries ? std::string() : annotationsLine(items, notices);
}

} // namespace

ViewCacheAccess::ViewCacheAccess(ViewCache &cache, const ViewSubject &subject, const DataSourceList &sources, TimePoint now)
    : m_now(now), m_isMoving(subject.isMoving())
{
    const ViewRequest &request = subject.request;
    if (request.inspect || request.stages || request.reuse || request.now || !subject.stored.id.isSet())
        return;
    m_cache = &cache;
    m_key = viewKeyOf(subject, sources);
    m_needsVariables = request.loadedRange.has_value();
    if (!m_needsVariables)
        m_headKey = headKeyOf(m_key, subject);
    m_expiresAt = m_isMoving ? nextMultipleAfter(now, keptForViewers) : now + keptForViewers;
}

void ViewCacheAccess::noteVariables(const VariableResolver &variables)
{
    if (!m_needsVariables || !variables.isDone())
        return;
    for (const ResolvedVariable &variable : variables.variables()) {
        appendKeyParts(m_key, static_cast<qint64>(variable.state), variable.choice.values, variable.choice.texts,
                       std::ssize(variable.options));
        for (const VariableOption &option : variable.options)
            appendKeyParts(m_key, option.text, option.value, option.properties);
    }
    m_key = hashedKey(m_key);
    m_needsVariables = false;
}

std::string ViewCacheAccess::keyOf(const WantedPanel &wanted) const
{
    std::string key;
    key.reserve(m_key.size() + 5 * sizeof(qint64));
    appendKeyParts(key += m_key, wanted.id, wanted.repeatIndex.value_or(-1), wanted.width, wanted.height, wanted.frame.value_or(-1));
    return key;
}

std::shared_ptr<const EncodedPanel> ViewCacheAccess::findPanel(const WantedPanel &wanted) const
{
    return m_cache && !m_needsVariables && wanted.isCacheable() ? m_cache->panels.find(keyOf(wanted), m_now) : nullptr;
}

void ViewCacheAccess::putPanel(const WantedPanel &wanted, const EncodedPanel &panel, const PanelPlan &plan, TimePoint inputsExpireAt) const
{
    if (!m_cache || m_needsVariables || !wanted.isCacheable())
        return;
    TimePoint expiresAt = std::min(m_expiresAt, inputsExpireAt);
    if (m_isMoving) {
        expiresAt = std::min(expiresAt, m_now + std::max<Millis>(plan.time.range.length() / wanted.width, Millis(1'000)));
        for (const PlannedQuery &planned : plan.queries) // the planner moves the range of a query only at these times
            expiresAt = std::min(expiresAt, nextMultipleAfter(m_now, rangeStepOf(planned.query.interval)));
    }
    m_cache->panels.put(keyOf(wanted), std::make_shared<const EncodedPanel>(panel), panel.line->text().capacity(), expiresAt);
}

void ViewCacheAccess::putHead(CachedHead head, TimePoint inputsExpireAt) const
{
    if (m_headKey.empty())
        return;
    const std::size_t bytes = sizeOfHead(head);
    m_cache->heads.put(m_headKey, std::make_shared<const CachedHead>(std::move(head)), bytes, std::min(m_expiresAt, inputsExpireAt));
}

std::optional<JoinedText> ViewCacheAccess::findView(const ViewSubject &subject, PanelSources &sources) const
{
    const auto head = m_headKey.empty() ? nullptr : m_cache->heads.find(m_headKey, m_now);
    if (!head)
        return std::nullopt;
    JoinedText lines;
    if (!head->beforeRange.empty()) {
        lines.append(head->beforeRange + rangeMembersOf(subject.range));
        lines.append(head->afterRange);
    }
    std::set<std::pair<qint64, std::optional<int>>> written;
    for (const WantedPanel &wanted : subject.request.panels ? *subject.request.panels : head->panels) {
        if (!written.emplace(wanted.id, wanted.repeatIndex).second)
            continue;
        const auto panel = findPanel(wanted);
        if (!panel)
            return std::nullopt;
        if (panel->etag == wanted.etag)
            lines.append(samePanelLine(wanted));
        else
            lines.append(panel->line);
    }
    if (lines.size() > maxCachedViewSize)
        return std::nullopt;
    lines.append(annotationsLineOf(*head, subject, sources));
    lines.append(endLine(Millis(0)));
    return lines;
}

} // namespace mdash
