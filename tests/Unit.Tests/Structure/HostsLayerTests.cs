namespace Daytwo.Unit.Tests.Structure;

/// <summary>Hosts is one assembly whose namespaces span its layers, so the compiler does not hold their order.</summary>
public sealed class HostsLayerTests
{
    private const string Hosts = "src/Agent/";

    /// <summary>From the bottom.</summary>
    private static readonly string[] Layers = ["Contracts", "Machine", "Procedures"];

    private static readonly Use[] Inside = [.. Code.Product.Uses(Hosts, Hosts)];

    [Fact]
    public void Every_file_is_in_a_layer() =>
        Assert.DoesNotContain(Source.FilesIn(Hosts), file => LayerOf(Path.GetRelativePath(Source.Root, file)) < 0);

    [Fact]
    public void No_layer_uses_a_higher_one()
    {
        Assert.NotEmpty(Inside);
        Findings.AssertNone("Move the type down, or its user up", Inside.Where(use => LayerOf(use.DeclaredIn) > LayerOf(use.File)));
    }

    [Fact]
    public void Folders_form_no_cycle() => Findings.AssertNone("These uses form a cycle of folders", ShortestCycle(Inside));

    [Fact]
    public void Operator_uses_contracts_only()
    {
        Use[] uses = [.. Code.Product.Uses("src/Operator/", Hosts)];

        Assert.NotEmpty(uses);
        Findings.AssertNone("The operator may use only the contracts of Hosts", uses.Where(use => LayerOf(use.DeclaredIn) != 0));
    }

    [Theory]
    [InlineData("class C { int M() => A.Constant; }", true)]
    [InlineData("class C { string M() => nameof(A); }", true)]
    [InlineData("class C { int M() => 1.Twice(); }", true)]
    [InlineData("class C { int M() => 1.Half; }", true)]
    [InlineData("class C { object M() => Generated.Call(x => A.Constant); }", true)]
    [InlineData("using static A; class C { int M() => Constant; }", true)]
    [InlineData("using Alias = A; class C { int M() => Alias.Constant; }", true)]
    [InlineData("class C { int A => 1; int M() => A; }", false)]
    [InlineData("/** <see cref='A'/> */ class C;", false)]
    public void Planted_cycle_is_named_by_its_edges(string third, bool closesCycle)
    {
        const string First =
            """
            static class A
            {
                public const int Constant = 1;
                static B<int> next;
                public static int Twice(this int n) => 2 * n;
                extension(int n) { public int Half => n / 2; }
            }
            """;
        var code = new Code(("a/A.cs", First), ("b/B.cs", "class B<T> : C;"), ("c/C.cs", third), ("d/D.cs", "class D : C;"));
        string[] expected = closesCycle ? ["a/A.cs uses B of b", "b/B.cs uses C of c", "c/C.cs uses A of a"] : [];

        Assert.Equal(expected, ShortestCycle([.. code.Uses("", "")]).Select(use => use.ToString()));
    }

    private static int LayerOf(string file) =>
        Array.FindIndex(Layers, layer => file.StartsWith($"{Hosts}{layer}/", StringComparison.Ordinal));

    /// <summary>One wrong use can close hundreds of cycles. The shortest shows it best.</summary>
    private static Use[] ShortestCycle(Use[] uses)
    {
        var byFolder = uses.ToLookup(use => use.From);
        return byFolder.Select(folder => CycleFrom(folder.Key, byFolder)).OfType<Use[]>().MinBy(cycle => cycle.Length) ?? [];
    }

    private static Use[]? CycleFrom(string start, ILookup<string, Use> byFolder)
    {
        var reached = new HashSet<string>();
        var paths = new Queue<(string End, Use[] Steps)>();
        paths.Enqueue((start, []));
        while (paths.TryDequeue(out var path))
        {
            foreach (var use in byFolder[path.End])
            {
                if (use.To == start)
                {
                    return [.. path.Steps, use];
                }

                if (reached.Add(use.To))
                {
                    paths.Enqueue((use.To, [.. path.Steps, use]));
                }
            }
        }

        return null;
    }
}
