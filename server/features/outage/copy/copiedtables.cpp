#include "features/outage/copy/copiedtables.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<CopiedTable> listCopiedTables()
{
    using enum CopiedTable::Use;
    std::vector<CopiedTable> tables{
        {u"alert_config"_s,
         Read,
         {u"config"_s},
         u"JOIN (SELECT org_id, MAX(version) AS latest FROM alert_config GROUP BY org_id) l ON l.org_id = t.org_id AND l.latest = t.version"_s},
        {u"alert_group"_s, Written, {u"group_labels"_s, u"last_why"_s}},
        {u"alert_instance"_s, Written, {u"labels"_s, u"annotations"_s, u"value"_s}},
        {u"alert_outbox"_s,
         Written,
         {u"payload"_s},
         u"JOIN (SELECT DISTINCT COALESCE(w.open_nkey, (SELECT o.nkey FROM alert_outbox o WHERE o.group_id = w.group_id"
         " AND o.integration_uid = w.integration_uid ORDER BY o.seq DESC LIMIT 1)) AS latest FROM alert_told w) l ON l.latest = t.nkey"_s},
        {u"alert_received"_s, Written, {u"labels"_s, u"ends_at"_s, u"look_at"_s}},
        {u"alert_rule"_s, Announced, {u"definition"_s}},
        {u"alert_rule_state"_s, Written, {u"normal"_s, u"last_error"_s, u"error_reason"_s}},
        {u"alert_rule_version"_s, Announced, {u"definition"_s}, u"WHERE t.deleted_at <> 0"_s}, // deleted rules keep their permissions
        {u"api_token"_s, Written, {u"last_used_at"_s}},
        {u"dashboard_version"_s, Announced, {u"data"_s}, u"JOIN dashboard d ON d.id = t.dashboard_id AND d.version = t.version"_s},
        {u"library_element"_s, Read, {u"model"_s}},
        {u"user_account"_s, Read, {u"last_seen_at"_s}, {}, {u"password_hash"_s}},
    };
    const auto add = [&](CopiedTable::Use use, const QString &names) {
        for (const QString &name : names.split(u' '))
            tables.push_back({name, use});
    };
    add(Announced, u"dashboard dashboard_alert dashboard_provisioning folder library_connection object_grant resource_metadata star"_s);
    add(Read, u"alert_channel alert_forwarding compatibility content_seq correlation data_key data_source data_source_secret identity_group"
              " licence name_change org org_user playlist preference public_dashboard quota sign_in_setting source_choice team team_group"
              " team_member user_identifier user_identity"_s);
    add(Written, u"alert_change alert_group_member alert_origin alert_pause alert_shard alert_silence alert_source_reach alert_told"
                 " database_timeline user_session"_s);
    add(Empty,
        u"alert_attempt alert_checkpoint alert_message_rule alert_transition audit_event audit_object cluster_event cluster_event_seq"
        " cluster_expectation cluster_handled_check cluster_task"
        " cluster_finding cluster_history cluster_job cluster_lease cluster_node cluster_node_config content_deleted live_message"
        " schema_state schema_step"_s);
    return tables;
}

} // namespace

const std::vector<CopiedTable> &copiedTables()
{
    static const std::vector<CopiedTable> tables = listCopiedTables();
    return tables;
}

} // namespace mdash
