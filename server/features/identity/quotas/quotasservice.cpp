#include "features/identity/quotas/quotasservice.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> QuotasService::requireOwner(const QuotaOwner &owner)
{
    if (!m_settings.isEnabled)
        return fail(ErrorCode::NotFound, userText("quotas.disabled", u"Quotas not enabled"_s), u"quota.disabled"_s, R"("statusCode":404)");
    return m_store.exists(owner).and_then([&](bool exists) -> Result<void> {
        if (!exists)
            return fail(ErrorCode::NotFound, owner.orgId.isSet() ? userText("orgs.notFound", u"Organization not found"_s)
                                                                 : userText("quotas.userNotFound", u"user not found"_s));
        return {};
    });
}

const QMap<QString, qint64> &QuotasService::limitsFor(const QuotaOwner &owner) const
{
    return owner.orgId.isSet() ? m_settings.ofOrganisation : owner.userId.isSet() ? m_settings.ofUser : m_settings.ofServer;
}

Result<Quota> QuotasService::find(const QuotaOwner &owner, const QString &target)
{
    const auto limits = m_store.limitsOf(owner);
    if (!limits)
        return tl::unexpected(limits.error());
    return m_store.used(owner, target).map([&](qint64 used) {
        return Quota{target, limits->value(target, limitsFor(owner).value(target, -1)), used};
    });
}

Result<std::vector<Quota>> QuotasService::of(const QuotaOwner &owner)
{
    if (const auto good = requireOwner(owner); !good)
        return tl::unexpected(good.error());
    std::vector<Quota> quotas;
    for (const QString &target : limitsFor(owner).keys()) {
        auto quota = find(owner, target);
        if (!quota)
            return tl::unexpected(quota.error());
        quotas.push_back(std::move(*quota));
    }
    return quotas;
}

Result<void> QuotasService::setLimit(const QuotaOwner &owner, const QString &target, qint64 limit)
{
    if (auto good = requireOwner(owner); !good)
        return good;
    const QStringList known = limitsFor(owner).keys();
    if (!known.contains(target))
        return fail(ErrorCode::NotFound,
                    userText("quotas.unknownTarget", u"unknown quota target \"%1\": expected one of %2"_s, target, known.join(u", "_s)),
                    u"quota.invalid-target"_s);
    return m_store.setLimit(owner, target, limit);
}

Result<void> QuotasService::requireRoom(const Principal &caller, const QString &target, qint64 count)
{
    if (!m_settings.isEnabled || count == 0)
        return {};
    // Who makes an organisation is in one more.
    const std::pair<QuotaOwner, QString> counts[] = {
        {{caller.orgId, {}}, target}, {{{}, caller.userId}, target == "org"_L1 ? u"org_user"_s : QString()}, {{}, target}};
    for (const auto &[owner, counted] : counts) {
        const bool isLimited = limitsFor(owner).contains(counted);
        const auto quota = isLimited ? find(owner, counted) : Result<Quota>(Quota{});
        if (!quota)
            return tl::unexpected(quota.error());
        if (!quota->hasRoomFor(count))
            return fail(ErrorCode::Forbidden, userText("quotas.reached", u"%1 Quota reached"_s, target), u"quota.reached"_s);
    }
    return {};
}

} // namespace mdash
