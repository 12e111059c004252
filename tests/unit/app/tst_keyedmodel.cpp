#include "models/keyedmodel.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash::console;

namespace {

Row row(const QString &key, const QString &text, std::vector<Row> children = {})
{
    return {key, {{key, {}}, {text, {}}}, std::move(children)};
}

} // namespace

class tst_KeyedModel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void setRows_signalsOnlyTheChangedCell()
    {
        KeyedModel model({{u"key"_s, u"Key"_s}, {u"text"_s, u"Text"_s}});
        const QAbstractItemModelTester tester(&model);
        model.setRows({row(u"a"_s, u"1"_s), row(u"b"_s, u"2"_s)});
        QSignalSpy changed(&model, &QAbstractItemModel::dataChanged), reset(&model, &QAbstractItemModel::modelReset),
            inserted(&model, &QAbstractItemModel::rowsInserted);

        model.setRows({row(u"a"_s, u"1"_s), row(u"b"_s, u"3"_s)});

        QCOMPARE(changed.size(), 1);
        QCOMPARE(changed[0][0].toModelIndex(), model.index(1, 1));
        QCOMPARE(changed[0][1].toModelIndex(), model.index(1, 1));
        QCOMPARE(reset.size() + inserted.size(), 0);
    }

    void setRows_keepsPersistentIndexesOfRowsThatStay()
    {
        KeyedModel model({{u"key"_s, u"Key"_s}, {u"text"_s, u"Text"_s}});
        const QAbstractItemModelTester tester(&model);
        model.setRows({row(u"a"_s, {}), row(u"b"_s, {}), row(u"c"_s, {}), row(u"d"_s, {})});
        const QPersistentModelIndex kept(model.index(2, 0));

        model.setRows({row(u"new"_s, {}), row(u"c"_s, u"changed"_s)});

        QVERIFY(kept.isValid());
        QCOMPARE(kept.data().toString(), u"c"_s);
        QCOMPARE(model.rowCount(), 2);
        QCOMPARE(model.index(1, 0).data().toString(), u"new"_s);
    }

    void setRows_changesBranchesByKey()
    {
        KeyedModel model({{u"key"_s, u"Key"_s}, {u"text"_s, u"Text"_s}});
        const QAbstractItemModelTester tester(&model);
        model.setRows({row(u"folder"_s, {}, {row(u"x"_s, {}), row(u"y"_s, {})}), row(u"other"_s, {})});
        const QPersistentModelIndex folder(model.index(0, 0));

        model.setRows({row(u"folder"_s, {}, {row(u"y"_s, {})}), row(u"other"_s, {}, {row(u"x"_s, u"moved"_s)})});

        QCOMPARE(model.rowCount(folder), 1);
        QCOMPARE(model.find(u"x"_s).parent().data().toString(), u"other"_s);
        QVERIFY(!model.find(u"z"_s).isValid());
    }
};

QTEST_APPLESS_MAIN(tst_KeyedModel)
#include "tst_keyedmodel.moc"
