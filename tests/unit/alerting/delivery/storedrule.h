#pragma once

#include "support/testdatabase.h"

namespace mdash::test {

/// Stores the organisation and the rule that AlertRows refers to. The rule has an interval of 10 s and is old.
inline void storeRule(Database &database)
{
    QVERIFY(database.execute(QStringLiteral("INSERT INTO org (name, address1, address2, city, zip_code, state, country, created_at,"
                                            " updated_at) VALUES ('Main', '', '', '', '', '', '', 0, 0)")));
    QVERIFY(database.execute(
        QStringLiteral("INSERT INTO alert_rule (org_id, uid, folder_uid, rule_group, group_index, interval_s, title, is_paused, version,"
                       " change_no, provenance, dashboard_uid, panel_id, definition, updated_at, updated_by)"
                       " VALUES (1, 'rule', 'ops', 'all', 0, 10, 'Down', 0, 1, 1, '', '', 0, '{}', 0, '')")));
}

} // namespace mdash::test
