#pragma once

#include "api/alerting/alertmanagerresponses.h"
#include "models/writerequests.h"
#include "widgets/page.h"

namespace mdash::console {

class AlertingNotice;
class DetailPane;
class FilterBar;
class RowsView;
class SilenceForm;

/// Silences and the alerts that they suppress. The page's objects are silence ids.
class SilencesPage final : public Page
{
    Q_OBJECT

public:
    SilencesPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    void showObject(const QString &id) override;
    [[nodiscard]] QStringList unsavedChanges() const override;

private:
    void createActions(FilterBar &bar);
    void fetchRuleTitles();
    /// Returns an empty string unless @p silence selects one rule whose title is known.
    [[nodiscard]] QString ruleTitleOf(const ListedSilence &silence) const;
    [[nodiscard]] Cell matchersCell(const ListedSilence &silence) const;
    void showSilences();
    void showDetail(const std::vector<ListedSilence> &silences);
    void showSelected();
    [[nodiscard]] std::vector<ListedSilence> selected() const;
    void extend(std::chrono::hours by);
    void confirmExpire();
    void submit(const QString &title, std::vector<WriteRequest> requests);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows, m_held;
    AlertingNotice *m_notice;
    SilenceForm *m_form;
    RowsView *m_view, *m_heldView;
    DetailPane *m_detail;
    QAction *m_again = nullptr, *m_extend = nullptr, *m_expire = nullptr;
    std::vector<ListedSilence> m_silences;
    std::vector<ListedAlert> m_suppressed;
    bool m_isQuietKnown = false;
    QHash<QString, QString> m_ruleTitles; // by uid; empty for a rule that the server does not list
    QString m_pendingSelection; // id to select once it is listed
};

} // namespace mdash::console
