#pragma once

#include "pages/access/taskview.h"
#include "pages/access/userimport.h"

class QCheckBox;
class QComboBox;
class QLabel;

namespace mdash::console {

class Banner;

/// Maps the columns of a CSV file to the fields of users, and shows what importing each line would do.
class UserImportView final : public TaskView
{
    Q_OBJECT

public:
    UserImportView(ClusterClient &client, QWidget *parent);

    void open(const QString &path, const OrganisationHit &organisation);
    /// Reads the file and the users again. The mapping is kept if the file has the same columns.
    void reload() override;

Q_SIGNALS:
    /// @p notice says who gets no invitation and why. It may be empty.
    void accepted(const mdash::console::AccessChanges &changes, const QString &notice);
    /// The view stays open, and is reloaded afterwards.
    void requested(const mdash::console::AccessChanges &changes);

private:
    void addEncoding();
    void addMapping();
    /// Returns a callback that shows an error or passes the value to @p next, unless another step has started since.
    template<typename Value, typename Next>
    auto step(Next next);
    void loadTarget();
    void showMapping();
    void review();
    void showPlan();
    [[nodiscard]] QString invitationNotice() const;

    ClusterClient &m_client;
    KeyedModel m_rows;
    QWidget *m_mapping = nullptr;
    std::map<UserField, QComboBox *> m_columns;
    QComboBox *m_encoding = nullptr;
    QCheckBox *m_hasHeader = nullptr, *m_sendsMail = nullptr;
    QLabel *m_ignored = nullptr;
    Banner *m_summary;
    QAction *m_import = nullptr;
    QString m_path;
    UsersTable m_table;
    UserImportTarget m_target;
    UserImportPlan m_plan;
    int m_step = 0;
};

} // namespace mdash::console
